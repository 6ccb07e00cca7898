import { createHash } from 'node:crypto'
import type { Cell, Column, Rows } from '../../core/outcome.js'
import { quoteString } from '../../sql/identifiers.js'
import { type Token, tokenize } from '../../sql/lexer.js'
import { parseStringLiteral } from '../../sql/string-value.js'
import { duckdbTextOf } from '../../values/duckdb/canonical-to-duckdb.js'
import { type DuckType, getBaseTypeName, parseDuckType } from '../../values/types/duck-type.js'

const VALUES_MAX = 2_000

/** One letter for each column: `I` for integers, `R` for other numbers, `T` for everything else. */
export function formatTypeLetters(columns: readonly Column[]): string {
  const letterOf = (type: string) => {
    if (/^U?(?:(?:TINY|SMALL|BIG|HUGE)INT|INTEGER)$/.test(type)) return 'I'
    return /^(?:DECIMAL|FLOAT|DOUBLE)$/.test(type) ? 'R' : 'T'
  }
  return columns.map((column) => letterOf(getBaseTypeName(parseColumnType(column)))).join('')
}

/**
 * Formats a result for DuckDB's sqllogictest runner. Uses a hash if it is too large or a value
 * cannot be written.
 */
export function formatResultLines({ columns, rows }: Rows, isSorted: boolean): readonly string[] {
  const types = columns.map(parseColumnType)
  const texts = rows.map((row) => row.map((cell, at) => formatValue(cell, types[at] as DuckType)))
  const ordered = isSorted ? texts.toSorted(compareRows) : texts
  const values = ordered.flat()
  if (values.length > VALUES_MAX || values.some(isUnwritable)) return [hashOf(values)]
  return ordered.map((row) => row.join('\t'))
}

function parseColumnType({ type }: Column): DuckType {
  return parseDuckType(type.kind === 'duckdb' ? type.name : 'VARCHAR')
}

function formatValue(cell: Cell, type: DuckType): string {
  const text = duckdbTextOf(cell, type)
  if (text === null) return 'NULL'
  if (type.name === 'BOOLEAN') return text === 'true' ? '1' : '0'
  return text === '' ? '(empty)' : text.replaceAll('\0', '\\0')
}

function compareRows(left: readonly string[], right: readonly string[]): number {
  for (const [at, text] of left.entries()) {
    const order = Buffer.compare(Buffer.from(text), Buffer.from(right[at] ?? ''))
    if (order !== 0) return order
  }
  return 0
}

/** The runner trims lines, splits them at tabs, and treats some prefixes as syntax. */
function isUnwritable(text: string): boolean {
  return /[\t\r\n]/.test(text) || text.trim() !== text || /^<|^#|values hashing to/.test(text)
}

function hashOf(values: readonly string[]): string {
  const hash = createHash('md5')
  for (const value of values) hash.update(`${value}\n`)
  return `${values.length} values hashing to ${hash.digest('hex')}`
}

/**
 * Formats SQL for a record, in which an empty line or a leading `#` would end it. Returns undefined
 * if that is impossible.
 */
export function formatRecordSql(sql: string): string | undefined {
  const text = sql.trim()
  if (isPlain(text)) return text === '' ? undefined : text
  const rewritten = tokenize(text).map(toSingleLine)
  if (rewritten.some((part) => part === undefined)) return undefined
  const joined = rewritten.join('').trim()
  return joined !== '' && isPlain(joined) ? joined : undefined
}

function isPlain(text: string): boolean {
  return !/\r|\0|^\s*$|^#|^----$/m.test(text)
}

function toSingleLine(token: Token): string | undefined {
  const { kind, text } = token
  if (kind === 'comment') return ' '
  if (!/[\r\n\0]/.test(text)) return text
  if (kind === 'whitespace') return ' '
  return kind === 'string' ? toEscapeString(text) : undefined
}

/** Rewrites a quoted or dollar-quoted string as E'...'; undefined for a string with a prefix of its own. */
function toEscapeString(text: string): string | undefined {
  const value = /^['$]/.test(text) ? parseStringLiteral(text) : undefined
  if (value === undefined || value.includes('\0')) return undefined
  const inside = quoteString(value.replaceAll('\\', '\\\\'))
  return `E${inside.replaceAll('\n', '\\n').replaceAll('\r', '\\r')}`
}
