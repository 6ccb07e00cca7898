import { duckdbTextOf } from '../../../values/duckdb/canonical-to-duckdb.js'
import { formatDuckDBBlob } from '../../../values/duckdb/duckdb-scalar-text.js'
import { createBinaryReader } from '../../../values/postgres/from-pg-binary.js'
import { getTextReader } from '../../../values/postgres/from-pg-text.js'
import { parseArrayText } from '../../../values/postgres/pg-array-text.js'
import { type DuckType, getBaseTypeName, parseDuckType } from '../../../values/types/duck-type.js'
import { COUNTERPARTS, OID } from '../../../values/types/sql-types.js'
import { CopyDataError, decodeUtf8Field } from './copy-data-error.js'

/** Converts a COPY field to text that DuckDB can cast to the column's type. Throws CopyDataError. */
export type CellReader = (cell: string) => string

/** Types whose text format differs between PostgreSQL and DuckDB. */
const WRITTEN_DIFFERENTLY = new Set([
  ...['DATE', 'TIMESTAMP', 'TIMESTAMP_S', 'TIMESTAMP_MS', 'TIMESTAMP_NS'],
  ...['TIMESTAMP WITH TIME ZONE', 'INTERVAL'],
])

/**
 * Reads fields in text and CSV format. Text that is not in PostgreSQL's format is passed to DuckDB
 * unchanged.
 */
export function createTextFieldReader(typeName: string): CellReader {
  const type = parseDuckType(typeName)
  if (getBaseTypeName(type) === 'BLOB') return convertByteaToBlobText
  const isList = type.id === 'LIST' || type.id === 'ARRAY'
  if (!isList && !WRITTEN_DIFFERENTLY.has(getBaseTypeName(type))) return (text) => text
  const read = getTextReader(type)
  return (text) => {
    if (isList && parseArrayText(text) === undefined) return text
    const canonical = read(text)
    return canonical === undefined ? text : (duckdbTextOf(canonical, type) ?? text)
  }
}

const BYTEA_ESCAPE = /\\(?:\\|([0-3][0-7]{2}))/g

/** `\x6162`, or `ab\000` as PostgreSQL wrote it before 9.0. */
function convertByteaToBlobText(text: string): string {
  const hex = /^\\x((?:[0-9a-f]{2})*)$/i.exec(text)?.[1]
  if (hex !== undefined) return formatDuckDBBlob(Buffer.from(hex, 'hex'))
  if (text.replace(BYTEA_ESCAPE, '').includes('\\')) return text
  const bytes = Buffer.from(text).toString('latin1')
  const plain = bytes.replace(BYTEA_ESCAPE, (_, octal?: string) =>
    octal === undefined ? '\\' : String.fromCharCode(Number.parseInt(octal, 8)),
  )
  return formatDuckDBBlob(Buffer.from(plain, 'latin1'))
}

/**
 * Reads the values of a binary COPY. The format has no OIDs, so each column is read as the
 * corresponding PostgreSQL type.
 */
export function createBinaryCellReader(typeName: string): CellReader {
  const type = parseDuckType(typeName)
  const oidFor = createOidChooser(type)
  if (oidFor === undefined) return decodeUtf8Field
  return (cell) => {
    const canonical = createBinaryReader(type, oidFor(cell))(cell)
    if (canonical === undefined) throw new CopyDataError('incorrect binary data format')
    return duckdbTextOf(canonical, type) ?? ''
  }
}

/** Integers may have any width, because servers map DuckDB's unsigned types differently. */
const INTEGER_OIDS: Readonly<Record<number, number>> = { 2: OID.int2, 4: OID.int4, 8: OID.int8 }

/** Undefined for a type without a binary form, whose values are sent as text. */
function createOidChooser(type: DuckType): ((cell: string) => number) | undefined {
  const isList = type.id === 'LIST' || type.id === 'ARRAY'
  const counterpart = COUNTERPARTS.get(getBaseTypeName(isList ? type.child : type))
  if (!counterpart) return undefined
  if (isList) return () => counterpart.arrayOid
  const { kind, oid } = counterpart
  return /^int/.test(kind) && kind !== 'interval'
    ? (cell) => INTEGER_OIDS[cell.length] ?? OID.numeric
    : () => oid
}
