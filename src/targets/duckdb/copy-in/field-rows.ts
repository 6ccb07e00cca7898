import type { Cell } from '../../../core/outcome.js'
import { COPY_ESCAPES } from '../../../sql/copy-data.js'
import type { ColumnChoice, CopyFromStdin } from '../../../sql/copy-from-stdin.js'
import { splitRawRows } from '../../../wire/client/copy-pieces.js'
import { CopyDataError, decodeUtf8Field } from './copy-data-error.js'

/** An unquoted `\.` on its own line ends the data. All lines must use the same line ending as the first. */
function splitRowsUntilEndMarker(data: string, copy: CopyFromStdin) {
  let first: string | undefined
  const rows = splitRawRows(data, copy, (end) => {
    first ??= end
    if (end === first) return
    const name = end === '\n' ? 'newline' : 'carriage return'
    throw new CopyDataError(
      `${copy.format === 'csv' ? 'unquoted' : 'literal'} ${name} found in data`,
    )
  })
  const end = rows.findIndex((row) => row.length === 1 && row[0] === '\\.')
  return end < 0 ? rows : rows.slice(0, end)
}

/**
 * Parses CSV data as PostgreSQL does. `data` has one character per byte, and `columns` has
 * lowercase names.
 */
export function parseCsvRows(
  data: string,
  copy: CopyFromStdin,
  columns: readonly string[],
): Cell[][] {
  const nullBytes = Buffer.from(copy.nullText).toString('latin1')
  const cellOf = (written: string, column = ''): Cell => {
    const isQuoted = written.includes(copy.quote)
    const bytes = isQuoted ? unquoteCsvField(written, copy) : written
    // By default, only an unquoted field can be NULL.
    const mayBeNull =
      !isColumnChosen(copy.forceNotNull, column) &&
      (!isQuoted || isColumnChosen(copy.forceNull, column))
    return mayBeNull && bytes === nullBytes ? null : decodeUtf8Field(bytes)
  }
  return splitRowsUntilEndMarker(data, copy).map((row) =>
    row.map((written, at) => cellOf(written, columns[at])),
  )
}

function isColumnChosen(chosen: ColumnChoice, column: string): boolean {
  return chosen === 'all' || chosen.has(column)
}

/** Quotes may begin and end anywhere in a field. */
function unquoteCsvField(written: string, { quote, escape: escaper }: CopyFromStdin): string {
  const parts: string[] = []
  let start = 0
  let isInside = false
  for (let at = 0; at < written.length; at += 1) {
    const next = written[at + 1]
    const isEscape = isInside && written[at] === escaper && (next === quote || next === escaper)
    if (!isEscape && written[at] !== quote) continue
    parts.push(written.slice(start, at))
    start = at + 1
    if (isEscape) at += 1
    else isInside = !isInside
  }
  if (isInside) throw new CopyDataError('unterminated CSV quoted field')
  return parts.join('') + written.slice(start)
}

/**
 * Parses text-format data as PostgreSQL does. `data` has one character per byte, so `\303\244`
 * decodes to one letter.
 */
export function parseTextFormatRows(data: string, copy: CopyFromStdin): Cell[][] {
  const nullBytes = Buffer.from(copy.nullText).toString('latin1')
  return splitRowsUntilEndMarker(data, copy).map((row) =>
    row.map((field) => (field === nullBytes ? null : decodeUtf8Field(unescapeTextField(field)))),
  )
}

function unescapeTextField(field: string): string {
  if (!field.includes('\\')) return field
  return field.replace(
    /\\(?:([0-7]{1,3})|x([0-9A-Fa-f]{1,2})|([\s\S]))/g,
    (_, octal?: string, hex?: string, other = '') => {
      if (other === '.') throw new CopyDataError('end-of-copy marker is not alone on its line')
      if (octal !== undefined) return byteToChar(Number.parseInt(octal, 8))
      return hex === undefined
        ? (COPY_ESCAPES[other] ?? other)
        : byteToChar(Number.parseInt(hex, 16))
    },
  )
}

function byteToChar(code: number): string {
  return String.fromCharCode(code & 0xff)
}
