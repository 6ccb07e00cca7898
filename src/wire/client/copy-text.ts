import { CsvError, parse } from 'csv-parse/sync'
import type { Cell } from '../../core/outcome.js'
import { COPY_ESCAPES } from '../../sql/copy-data.js'
import { decodeUtf8 } from './message-reader.js'
import { WireViolation } from './wire-violation.js'

const NEWLINE = 0x0a

/** The rows of `COPY ... TO STDOUT` in text format. Throws WireViolation. */
export function parseTextCopy(bytes: Buffer, columns: number): Cell[][] {
  const rows: Cell[][] = []
  for (let start = 0; start < bytes.length; ) {
    const end = bytes.indexOf(NEWLINE, start)
    if (end < 0) throw new WireViolation('a row of COPY has no end', bytes.subarray(start))
    rows.push(parseCopyRow(bytes.subarray(start, end), columns))
    start = end + 1
  }
  return rows
}

/** The rows of `COPY ... TO STDOUT (FORMAT csv)`, in which an empty field without quotes is NULL. Throws WireViolation. */
export function parseCsvCopy(bytes: Buffer, columns: number): Cell[][] {
  const text = decodeUtf8(bytes, 0, bytes.length)
  if (text === undefined) throw new WireViolation('a row of COPY is not UTF-8', bytes)
  try {
    const rows: Cell[][] = parse(text, {
      relax_column_count: true,
      cast: (field, { quoting }) => (field === '' && !quoting ? null : field),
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

function parseCopyRow(line: Buffer, columns: number): Cell[] {
  const text = decodeUtf8(line, 0, line.length)
  if (text === undefined) throw new WireViolation('a row of COPY is not UTF-8', line)
  const cells = text === '' && columns === 0 ? [] : text.split('\t').map(parseCopyField)
  if (cells.length === columns) return cells
  const what = `a row of COPY has ${cells.length} columns where ${columns} were announced`
  throw new WireViolation(what, line)
}

function parseCopyField(field: string): Cell {
  if (field === '\\N') return null
  if (!field.includes('\\')) return field
  return field.replaceAll(/\\([\s\S])/g, (_, letter: string) => COPY_ESCAPES[letter] ?? letter)
}
