const ATTACH = /^ATTACH '(\$\{dir:[^']+)' AS (\$\{db:\w+\})(.*)$/
const DETACH = /^DETACH (\$\{db:\w+\})$/
const COPY_FILE =
  /^COPY \(SELECT coalesce\(first\(content\), ''::BLOB\) FROM read_blob\('([^']+)'\)\) TO '([^']+)' \(FORMAT blob\)$/
const HARMLESS =
  /^(?:BEGIN|COMMIT|CHECKPOINT \S+|SELECT [^;]*|COPY \(SELECT [^;]*\.parquet' \([^;]*)$/

interface Attachment {
  readonly path: string
  readonly options: string
}

/**
 * Follows the files behind attached databases. The reducer may remove or edit any storage step, so
 * the statements themselves must prove that an ATTACH opens the same data again.
 */
export class DatabaseFiles {
  private readonly attached = new Map<string, Attachment>()
  private readonly detached = new Map<string, Attachment>()
  /** The source of each copied file that is still up to date. */
  private readonly sources = new Map<string, string>()

  /** Whether a statement attaches the file that was just detached, or a complete copy of it. */
  isReopening(sql: string): boolean {
    const [, path = '', alias = '', options] = ATTACH.exec(sql) ?? []
    const old = this.detached.get(alias)
    if (!old || old.options !== options) return false
    const isCopy = ['', '.wal'].every((end) => this.sources.get(path + end) === old.path + end)
    return path === old.path || isCopy
  }

  /** Follows a successful statement. Returns whether it is known to keep the contents of all tables. */
  follow(sql: string): boolean {
    const [, path, alias, options = ''] = ATTACH.exec(sql) ?? []
    if (path && alias) {
      const isSame = this.isReopening(sql)
      this.forget()
      this.attached.set(alias, { path, options })
      return isSame
    }
    const [, from, to] = COPY_FILE.exec(sql) ?? []
    if (from && to) {
      this.sources.set(to, from)
      return this.detached.size === 0
    }
    const [, name = ''] = DETACH.exec(sql) ?? []
    const old = this.attached.get(name)
    if (old) this.detached.set(name, old)
    else if (/\b(?:AT|DE)TACH\b/i.test(sql) && !name) this.dropNamed(sql)
    if (sql.startsWith('CHECKPOINT')) this.sources.clear()
    return this.attached.delete(name) || HARMLESS.test(sql)
  }

  /** Call this if contents may have changed. */
  forget(): void {
    this.detached.clear()
    this.sources.clear()
  }

  private dropNamed(sql: string): void {
    for (const alias of this.attached.keys()) if (sql.includes(alias)) this.attached.delete(alias)
  }
}
