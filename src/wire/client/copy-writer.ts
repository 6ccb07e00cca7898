import type { CopyData } from '../../core/statement.js'
import type { TypedText } from '../../generate/columns/scalar.js'
import { describeType } from '../../generate/columns/types.js'
import { COPY_ESCAPES } from '../../sql/copy-data.js'
import type { CopyFormat } from '../../sql/copy-from-stdin.js'
import { encodePgBinaryParameter } from '../../values/postgres/to-pg-binary.js'
import { buildDataRow } from '../server/messages.js'

/**
 * Whether all endpoints accept the same COPY data for a type. In binary, some use wider types in
 * place of DuckDB's own.
 */
export function hasCopyForm(type: string, format: CopyFormat): boolean {
  if (format !== 'binary') return type === 'BLOB' || describeType(type).parameter === 'typed'
  const form = encodePgBinaryParameter(type, null)
  return form !== undefined && (!form.widened || type.startsWith('DECIMAL')) && !type.endsWith(']')
}

/** Encodes rows as COPY data, using the format's default options. */
export function copyRows(format: CopyFormat, rows: readonly (readonly TypedText[])[]): CopyData {
  if (format === 'binary') return { hex: encodeBinaryCopyRows(rows).toString('hex') }
  const [write, delimiter] =
    format === 'csv' ? ([formatCsvField, ','] as const) : ([copyField, '\t'] as const)
  return {
    text: rows
      .map((row) => `${row.map((value) => write(toPostgresText(value))).join(delimiter)}\n`)
      .join(''),
  }
}

const BEFORE_CHRIST = / \(BC\)(.*)$/

/** The value in PostgreSQL's text format, or null for NULL. */
function toPostgresText({ type, text }: TypedText): string | null {
  if (text === null) return null
  if (type !== 'BLOB') return text.replace(BEFORE_CHRIST, '$1 BC')
  const bytes = encodePgBinaryParameter(type, text)?.bytes
  return bytes ? `\\x${bytes.toString('hex')}` : null
}

const LETTERS = new Map(Object.entries(COPY_ESCAPES).map(([letter, sign]) => [sign, letter]))

export function copyField(text: string | null): string {
  if (text === null) return '\\N'
  return text.replace(/[\\\b\f\n\r\t\v]/g, (sign) => `\\${LETTERS.get(sign) ?? sign}`)
}

/** An empty string is quoted, because an unquoted empty field means NULL. */
function formatCsvField(text: string | null): string {
  if (text === null) return ''
  return /^$|^\\\.$|[",\n\r]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text
}

/** The binary COPY header: the signature, no flags, and no header extension. */
export const BINARY_HEADER = Buffer.from('PGCOPY\n\xff\r\n\0\0\0\0\0\0\0\0\0', 'latin1')
export const END_OF_BINARY_ROWS = Buffer.from([0xff, 0xff])

/** Each row is laid out like a DataRow. A value that the binary format cannot represent is sent as NULL. */
function encodeBinaryCopyRows(rows: readonly (readonly TypedText[])[]): Buffer {
  const parts = rows.map(
    (row) =>
      buildDataRow(row.map(({ type, text }) => encodePgBinaryParameter(type, text)?.bytes ?? null))
        .body,
  )
  return Buffer.concat([BINARY_HEADER, ...parts, END_OF_BINARY_ROWS])
}
