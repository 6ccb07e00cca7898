import { UsageError } from '../core/errors.js'
import type { CopyData } from '../core/statement.js'
import { knownCopyFromStdin } from '../sql/copy-from-stdin.js'
import { isSignificant, scanTokenAt } from '../sql/lexer.js'
import { splitCopyData } from '../wire/client/copy-pieces.js'
import { printJson, readOneLine } from './one-line-text.js'

/**
 * Reads the COPY data after the statement that ends at `at`, up to the `\.` line. Returns undefined
 * if that line is missing.
 */
export function readCopyLines(text: string, at: number) {
  if (!hasLinesAfter(text, at)) return undefined
  const lineEnd = text.indexOf('\n', at)
  const closing = /^\\\.\r?$/gm
  closing.lastIndex = lineEnd + 1
  const found = closing.exec(text)
  if (!found) return undefined
  return { text: text.slice(lineEnd + 1, found.index), end: closing.lastIndex }
}

/** Whether the statement that ends at `at` is followed by a line break, with at most a comment in between. */
export function hasLinesAfter(text: string, at: number): boolean {
  const lineEnd = text.indexOf('\n', at)
  return lineEnd >= 0 && isBlank(text.slice(at, lineEnd))
}

/** Whether each line of the data is one row, so that the data can be split at line breaks. */
export function hasOneRowPerLine(sql: string): boolean {
  const copy = knownCopyFromStdin(sql)
  return copy?.format === 'text' && copy.header === 'no'
}

/** Returns the offset of the last line feed that is not escaped with a backslash. */
export function findLastRowEnd(text: string): number {
  let end = text.lastIndexOf('\n')
  while (
    end > 0 &&
    (/(?<!\\)\\*$/.exec(text.slice(Math.max(0, end - 100), end))?.[0].length ?? 0) % 2 === 1
  )
    end = text.lastIndexOf('\n', end - 1)
  return end
}

/** The error for COPY data without a `\.` line. Reading on would send rows as SQL, or SQL as rows. */
export function unterminatedCopyError(place: string): UsageError {
  return new UsageError(
    `${place}: the COPY data is not terminated.`,
    'It must end with a line that contains only `\\.`; the file may be truncated.',
  )
}

function isBlank(rest: string): boolean {
  for (let at = 0; at < rest.length;) {
    const token = scanTokenAt(rest, at)
    if (isSignificant(token)) return false
    at += token.text.length
  }
  return true
}

/**
 * Prints the data as lines for readCopyLines. Returns undefined if the data would not survive the
 * round trip.
 */
export function printCopyLines(data: CopyData): string | undefined {
  if (!('text' in data)) return undefined
  const { text } = data
  const isWhole = text === '' || text.endsWith('\n')
  if (!isWhole || /^\\\.\r?$/m.test(text) || /\p{Surrogate}/u.test(text)) return undefined
  return `${text}\\.`
}

/**
 * Quotes CSV rows that consist of `\.`. Before PostgreSQL 18, such a row ends the data unless it is
 * quoted.
 */
export function quoteEndMarkers(sql: string, data: CopyData): CopyData {
  if (!('text' in data) || !/^\\\.\r?$/m.test(data.text)) return data
  const copy = knownCopyFromStdin(sql)
  const pieces = copy?.format === 'csv' ? splitCopyData(data, copy) : undefined
  if (!copy || !pieces) return data
  const { quote } = copy
  const isEnd = ([field, ...others]: readonly string[]) => field === '\\.' && others.length === 0
  return pieces.join(pieces.rows.map((row) => (isEnd(row) ? [`${quote}\\.${quote}`] : row)))
}

/** Parses the value of `@data`: `none`, `hex 00ff` for bytes, or a JSON string for text. */
export function readData(value: string): CopyData | 'none' | undefined {
  if (value === 'none') return value
  const bytes = /^hex(?:[ \t]+((?:[0-9a-f]{2})+))?$/i.exec(value)
  if (bytes) return { hex: (bytes[1] ?? '').toLowerCase() }
  const text = value.startsWith('"') ? readOneLine(value) : undefined
  return text === undefined ? undefined : { text }
}

export function printData(data: CopyData | 'none'): string {
  if (data === 'none') return data
  if ('hex' in data) return `hex ${data.hex}`.trimEnd()
  return printJson(data.text)
}
