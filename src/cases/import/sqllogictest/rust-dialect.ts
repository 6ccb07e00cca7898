const RUST_DIRECTIVES =
  /^(?:control|subtest|connection|system|statement count|query error)[ \t]|^(?:statement|query)\b.* retry \d/m

/** Whether a file is in the dialect of sqllogictest-rs, which DataFusion, RisingWave and Databend use. */
export function isRustDialect(text: string, fileName: string): boolean {
  return /\.slt(?:\.part)?(?:\.(?:gz|zstd?|zip))?$/i.test(fileName) || RUST_DIRECTIVES.test(text)
}

export function isRustHead(record: string, [first = '', second = '']: readonly string[]): boolean {
  if (record === 'query') return /^[A-Za-z?]*$/.test(first)
  return /^(?:ok|error)$/.test(first) || (first === 'count' && /^\d+$/.test(second))
}

export class RustSettings {
  private connection: string | undefined
  private substitutes = false

  /** Applies a `subtest`, `connection` or `control` directive. Returns false for any other word. */
  take(word: string, [name = '', value = '']: readonly string[]): boolean {
    if (word === 'subtest') return true
    if (word === 'connection') this.connection = name === 'default' ? undefined : name
    else if (word !== 'control') return false
    else if (name === 'substitution') this.substitutes = value === 'on'
    return true
  }

  /** Returns the connection for the next record. A `connection` directive applies to one record only. */
  next(): string | undefined {
    const { connection } = this
    this.connection = undefined
    return connection
  }

  /** With `control substitution on`, `$NAME` is a variable, and `\$` a dollar sign. */
  substituted(sql: string): string {
    if (!this.substitutes) return sql
    return sql.replaceAll(
      /\\([$\\])|\$(?:([A-Za-z_]\w*)|\{([A-Za-z_]\w*)(?::([^}]{0,1000}))?\})/g,
      (whole, escaped?: string, name?: string, inBraces?: string, preset?: string) => {
        if (escaped !== undefined) return escaped
        const variable = name ?? inBraces ?? ''
        return variable === '__TEST_DIR__' ? variable : (preset ?? whole)
      },
    )
  }
}
