import { CsvError, parse } from 'csv-parse/sync'
import type { Cell } from '../../core/outcome.js'
import { COPY_ESCAPES } from '../../sql/copy-data.js'
import type { CopyLayout } from '../../sql/copy-from-stdin.js'
import { decodeUtf8 } from './message-reader.js'
import { WireViolation } from './wire-violation.js'

const NEWLINE = 0x0a

/** The rows of `COPY ... TO STDOUT` in text format. Throws WireViolation. */
export function parseTextCopy(bytes: Buffer, columns: number, layout?: CopyLayout): Cell[][] {
  const rows: Cell[][] = []
  for (let start = 0; start < bytes.length;) {
    const end = bytes.indexOf(NEWLINE, start)
    if (end < 0)
      throw new WireViolation(
        { what: 'a row of COPY has no end', text: 'a COPY row is not terminated' },
        bytes.subarray(start),
      )
    rows.push(parseCopyRow(bytes.subarray(start, end), columns, layout))
    start = end + 1
  }
  return rows
}

/** The rows of `COPY ... TO STDOUT (FORMAT csv)`, in which an empty field without quotes is NULL. Throws WireViolation. */
export function parseCsvCopy(bytes: Buffer, columns: number, layout?: CopyLayout): Cell[][] {
  const {
    delimiter = ',',
    quote = '"',
    escape: escapeCharacter = quote,
    nullText = '',
  } = layout ?? {}
  const text = decodeUtf8(bytes, 0, bytes.length)
  if (text === undefined) throw new WireViolation('a row of COPY is not UTF-8', bytes)
  try {
    const rows: Cell[][] = parse(text, {
      delimiter,
      quote,
      escape: escapeCharacter,
      relax_column_count: true,
      cast: (field, { quoting }) => (field === nullText && !quoting ? null : field),
    })
    const odd = rows.find(({ length }) => length !== columns)
    if (!odd) return rows
    throw new WireViolation(
      `a row of COPY has ${odd.length} columns where ${columns} were announced`,
      bytes,
    )
  } catch (error) {
    throw error instanceof CsvError ? new WireViolation('a row of COPY is not CSV', bytes) : error
  }
}

function parseCopyRow(line: Buffer, columns: number, layout: CopyLayout | undefined): Cell[] {
  const { delimiter = '\t', nullText = '\\N' } = layout ?? {}
  const text = decodeUtf8(line, 0, line.length)
  if (text === undefined) throw new WireViolation('a row of COPY is not UTF-8', line)
  const cells =
    text === '' && columns === 0
      ? []
      : splitFields(text, delimiter).map((field) =>
          field === nullText ? null : parseCopyField(field),
        )
  if (cells.length === columns) return cells
  const what = `a row of COPY has ${cells.length} columns where ${columns} were announced`
  throw new WireViolation(what, line)
}

/** A tab in a value is written as `\t`, and any other delimiter with a backslash before it. */
function splitFields(line: string, delimiter: string): readonly string[] {
  if (delimiter === '\t' || !line.includes('\\')) return line.split(delimiter)
  const fields = ['']
  for (const [piece] of line.matchAll(/\\?[\s\S]/g)) {
    if (piece === delimiter) fields.push('')
    else fields[fields.length - 1] += piece
  }
  return fields
}

function parseCopyField(field: string): string {
  if (!field.includes('\\')) return field
  return field.replaceAll(/\\([\s\S])/g, (_, letter: string) => COPY_ESCAPES[letter] ?? letter)
}
