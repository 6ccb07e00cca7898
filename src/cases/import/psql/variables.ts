import { formatLimit, NESTING_MAX, SETTINGS_LENGTH_MAX } from '../../../core/limits.js'
import { foldPostgresIdentifier, quoteIdentifier, quoteString } from '../../../sql/identifiers.js'
import { scanTokenAt, significantTokens } from '../../../sql/lexer.js'

/** A variable's value, or the reason why it is known only at run time. */
export type Substitute = { readonly text: string } | { readonly because: string }

export type Substitution = Substitute & { readonly length: number }

const NAME = '[A-Za-z0-9_\\u0080-\\uffff]+'
const VARIABLE = new RegExp(`:(?:'(${NAME})'|"(${NAME})"|\\{\\?(${NAME})\\}|(${NAME}))`, 'y')

/** Variables that psql sets itself, from the connection or the last result. */
const BUILT_IN_VARIABLES =
  /^(?:AUTOCOMMIT|DBNAME|ENCODING|ERROR|HOST|LAST_ERROR_\w+|PORT|ROW_COUNT|SERVER_VERSION_\w+|SHELL_\w+|SQLSTATE|USER|VERSION\w*)$/

/**
 * psql's variables. As in psql, an unset variable is left alone, which keeps `a[1:n]` and `{'k':v}`
 * intact.
 */
export class Variables {
  private readonly values = new Map<string, Substitute>()
  /** The `\gset` prefixes of queries with `*`, whose column names are unknown. */
  private readonly openPrefixes: string[] = []
  private length = 0

  set(name: string, value: Substitute): void {
    this.values.set(name, value)
  }

  unset(name: string): void {
    this.values.delete(name)
  }

  /** Marks the variables that `\gset` may set as unknown. Any word of the query could be a column name. */
  setByQuery(sql: string, prefix: string): void {
    const tokens = significantTokens(sql)
    for (const { kind, text } of tokens) {
      if (kind !== 'word' && kind !== 'quoted-identifier') continue
      const name = foldPostgresIdentifier(text)
      this.set(`${prefix}${name}`, { because: BY_GSET })
    }
    const isOpen = tokens.some(
      ({ text }, at) => text === '*' && /^(?:select|,|\.)$/i.test(tokens[at - 1]?.text ?? ''),
    )
    if (isOpen) this.openPrefixes.push(prefix)
  }

  /**
   * Resolves the variable whose colon is at this offset. Returns undefined if there is none or it
   * is unset.
   */
  at(text: string, start: number, isInside: readonly string[] = []): Substitution | undefined {
    VARIABLE.lastIndex = start
    const [whole, quoted, identifier, tested, plain] = VARIABLE.exec(text) ?? []
    if (whole === undefined) return undefined
    const { length } = whole
    const name = quoted ?? identifier ?? tested ?? plain ?? ''
    const value = this.valueOf(name)
    if (tested !== undefined) {
      if (value && 'because' in value) return { length, ...value }
      return { length, text: value ? 'TRUE' : 'FALSE' }
    }
    if (!value || isInside.includes(name)) return undefined
    if ('because' in value) {
      const { because } = value
      return { length, because: because === TOO_LONG ? because : `uses :${name}, ${because}` }
    }
    this.length += 1 + value.text.length
    if (this.length > SETTINGS_LENGTH_MAX || isInside.length > NESTING_MAX)
      return { length, because: TOO_LONG }
    if (quoted !== undefined) return { length, text: quoteString(value.text) }
    if (identifier !== undefined) return { length, text: quoteIdentifier(value.text) }
    return { length, ...this.expand(value.text, [...isInside, name]) }
  }

  private valueOf(name: string): Substitute | undefined {
    const value = this.values.get(name)
    if (value) return value
    if (BUILT_IN_VARIABLES.test(name)) return { because: 'which psql sets while the script runs' }
    const isMade = this.openPrefixes.some((prefix) => name.startsWith(prefix))
    return isMade && !/^\d/.test(name) ? { because: BY_GSET } : undefined
  }

  /** Expands variables nested in a value. As in psql, a variable is not expanded inside itself. */
  private expand(text: string, isInside: readonly string[]): Substitute {
    let expanded = ''
    for (let at = 0; at < text.length;) {
      const token = scanTokenAt(text, at)
      const found = token.text === ':' ? this.at(text, at, isInside) : undefined
      if (found && 'because' in found) return { because: found.because }
      expanded += found ? found.text : token.text
      at += found ? found.length : token.text.length
    }
    return { text: expanded }
  }
}

const TOO_LONG = `uses variables with more than ${formatLimit(SETTINGS_LENGTH_MAX)} characters, or nested more than ${NESTING_MAX} levels deep`
const BY_GSET = 'which \\gset sets while the script runs'
