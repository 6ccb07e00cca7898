import { markAsRawText } from '../canonical.js'
import { convertWkbToWkt } from '../duckdb/wkt.js'
import { type DuckType, getBaseTypeName } from '../types/duck-type.js'
import {
  findPgTypeByOid,
  getPgKindOfSharedType,
  isCreatedType,
  type OidType,
  type PgKind,
} from '../types/sql-types.js'
import { canonicalizeArray, createJsonReader, getTextReader } from './from-pg-text.js'
import { readBinaryArray } from './pg-binary-array.js'
import { BINARY, hasSameForm } from './pg-binary-scalars.js'
import { readDuckBlob, type TextReader } from './scalar-readers.js'

/**
 * Returns a reader for PostgreSQL's binary format, given as one character per byte. The OID
 * determines how to decode the bytes, and the type how to format the value: an INTEGER may arrive
 * as int8. The reader returns undefined for invalid bytes.
 */
export function createBinaryReader(type: DuckType, oid: number): TextReader {
  const known =
    oid === 0 ? assumeUndeclaredType(type) : (findPgTypeByOid(oid) ?? resolveEnumOidType(type, oid))
  if (!known) return () => undefined
  return known.isArray
    ? createBinaryArrayReader(type, known.kind)
    : createBinaryScalarReader(type, known.kind)
}

/** Without a declared type, as in COPY, assumes the equivalent PostgreSQL type. BIT is not supported. */
function assumeUndeclaredType(type: DuckType): OidType | undefined {
  const isArray = type.id === 'LIST' || type.id === 'ARRAY'
  const kind = getPgKindOfSharedType(isArray ? type.child.name : getBaseTypeName(type))
  return kind === undefined || kind === 'varbit' ? undefined : { kind, isArray }
}

/** In PostgreSQL, each ENUM and its array type have their own OIDs. The binary value is the label's text. */
function resolveEnumOidType(type: DuckType, oid: number): OidType | undefined {
  const isArray = type.id === 'LIST' || type.id === 'ARRAY'
  const isEnum = (isArray ? type.child : type).id === 'ENUM'
  return isEnum && isCreatedType(oid) ? { kind: 'text', isArray } : undefined
}

function createBinaryArrayReader(type: DuckType, kind: PgKind): TextReader {
  if (type.id !== 'LIST' && type.id !== 'ARRAY') return () => undefined
  return (cell) => {
    const elements = readBinaryArray(cell, kind)
    return elements && canonicalizeArray(elements, type)
  }
}

function createBinaryScalarReader(type: DuckType, kind: PgKind): TextReader {
  const decode = BINARY[kind]
  if (hasSameForm(kind, type.name)) return (cell) => decode(cell, 0, cell.length)
  const read = selectTextReader(type, kind)
  return (cell) => {
    const text = decode(cell, 0, cell.length)
    return text === undefined ? undefined : read(text)
  }
}

/**
 * Selects the text reader for a column. A BLOB in a text column uses DuckDB's format, in which
 * `\x61b` is valid, unlike in PostgreSQL's.
 */
export function selectTextReader(type: DuckType, kind: PgKind | undefined): TextReader {
  if (kind === 'json' || kind === 'jsonb') return createJsonReader(type)
  if (kind === 'bytea' && getBaseTypeName(type) === 'GEOMETRY') return readWellKnownBinary
  return kind === 'text' && type.name === 'BLOB' ? readDuckBlob : getTextReader(type)
}

/** Reads a geometry from the text of a bytea. */
function readWellKnownBinary(text: string): string | undefined {
  if (!/^\\x[\da-f]*$/i.test(text) || text.length % 2 === 1) return undefined
  try {
    return markAsRawText(convertWkbToWkt(Buffer.from(text.slice(2), 'hex')))
  } catch (error) {
    if (error instanceof RangeError) return undefined
    throw error
  }
}
