import type { TracedParameter } from '../../../cases/import/trace/trace-lines.js'
import { createBinaryReader } from '../../../values/postgres/from-pg-binary.js'
import { getTextReader } from '../../../values/postgres/from-pg-text.js'
import { BINARY } from '../../../values/postgres/pg-binary-scalars.js'
import { decodeUtf8ByteString, formatBytesAsHex } from '../../../values/text/byte-string.js'
import { parseDuckType } from '../../../values/types/duck-type.js'
import {
  findPgTypeByOid,
  NAMES_BY_KIND,
  OID,
  type OidType,
} from '../../../values/types/sql-types.js'
import type { Bind } from '../../../wire/server/frontend-message.js'

/** DuckDB's widest DECIMAL. */
const DIGITS_MAX = 38

/** Decodes the parameters of a Bind. `oids` are the declared or described types; 0 or missing if unknown. */
export function decodeBindParameters(
  { parameters, parameterFormats }: Pick<Bind, 'parameters' | 'parameterFormats'>,
  oids: readonly number[],
): readonly TracedParameter[] {
  return parameters.map((bytes, index) => {
    const format = parameterFormats.length === 1 ? parameterFormats[0] : parameterFormats[index]
    const oid = oids[index] ?? 0
    // The value readers expect one character per byte.
    const cell = bytes === null ? null : bytes.toString('latin1')
    const declared = oid === OID.unknown ? 0 : oid
    if (cell === null) return buildNullParameter(declared)
    return format === 1
      ? decodeBinaryParameter(cell, declared)
      : decodeTextParameter(cell, declared)
  })
}

function buildNullParameter(oid: number): TracedParameter {
  const known = findPgTypeByOid(oid)
  const name = known && toDuckDBTypeName(known, { depth: 1, digits: '0' })
  return name === undefined ? { text: null } : { type: name, text: null }
}

function decodeTextParameter(cell: string, oid: number): TracedParameter {
  const text = decodeUtf8ByteString(cell)
  if (text === undefined || text.includes('\0')) return { hex: formatBytesAsHex(cell), oid }
  const known = findPgTypeByOid(oid)
  if (!known) return { text }
  const depth = /^\{*/.exec(text)?.[0].length ?? 0
  const type = toDuckDBTypeName(known, { depth, digits: text })
  const value = type === undefined ? undefined : getTextReader(parseDuckType(type))(text)
  return value === undefined ? { text } : { type, text: toCastableText(type, value) }
}

function decodeBinaryParameter(cell: string, oid: number): TracedParameter {
  const known = findPgTypeByOid(oid)
  // The type is undeclared, which is how drivers send byte strings.
  if (oid === 0) return { hex: formatBytesAsHex(cell) }
  if (!known) return { hex: formatBytesAsHex(cell), oid }
  const number = known.kind === 'numeric' && !known.isArray
  const digits = number ? BINARY.numeric(cell, 0, cell.length) : '0'
  const depth = known.isArray && cell.length >= 4 ? cell.charCodeAt(3) : 0
  const type = toDuckDBTypeName(known, { depth, digits: digits ?? '' })
  const value = type === undefined ? undefined : createBinaryReader(parseDuckType(type), oid)(cell)
  if (value !== undefined) return { type, text: toCastableText(type, value) }
  const text = known.isArray ? undefined : BINARY[known.kind](cell, 0, cell.length)
  return text === undefined ? { hex: formatBytesAsHex(cell), oid } : { text }
}

interface Shape {
  /** The number of array dimensions. */
  readonly depth: number
  /** A number as text, which decides the width of a DECIMAL. */
  readonly digits: string
}

/** Maps a PostgreSQL type to DuckDB's name. Undefined if there is none, or if the value does not fit. */
function toDuckDBTypeName(
  { kind, isArray }: OidType,
  { depth, digits }: Shape,
): string | undefined {
  const names: Readonly<Record<string, string>> = { ...NAMES_BY_KIND, jsonb: 'JSON' }
  // The elements of a list of numerics may have different widths, so the list is left to the server.
  const name = kind === 'numeric' ? (isArray ? undefined : inferDecimalType(digits)) : names[kind]
  return name === undefined ? undefined : `${name}${isArray ? '[]'.repeat(Math.max(depth, 1)) : ''}`
}

function inferDecimalType(text: string): string | undefined {
  const number = /^[+-]?(\d*)(?:\.(\d*))?$/.exec(text)
  const [, whole = '', fraction = ''] = number ?? []
  const width = Math.max(whole.replace(/^0+/, '').length + fraction.length, 1)
  if (!number || width > DIGITS_MAX) return undefined
  return `DECIMAL(${width},${fraction.length})`
}

/** Converts a canonical value to text that DuckDB can cast to the type. Only BLOB needs a change. */
function toCastableText(type: string | undefined, canonical: string): string {
  return type === 'BLOB' ? canonical.slice(2).replaceAll(/../g, '\\x$&') : canonical
}
