import { type DuckType, typeKey } from '../../types/duck-type.js'
import {
  isCreatedType,
  type OidType,
  type PgKind,
  pgTypeOf,
  sharedKind,
} from '../../types/sql-types.js'
import { rawText } from '../canonical.js'
import { geometryText } from '../duckdb/wkt.js'
import { arrayText, jsonReader, textReader } from './from-pg-text.js'
import { readBinaryArray } from './pg-binary-array.js'
import { BINARY, hasSameForm } from './pg-binary-scalars.js'
import { readDuckBlob, type TextReader } from './scalar-readers.js'

/**
 * Returns a reader for PostgreSQL's binary format, given as one character per byte. The OID
 * determines how to decode the bytes, and the type how to format the value: an INTEGER may arrive
 * as int8. The reader returns undefined for invalid bytes.
 */
export function binaryReader(type: DuckType, oid: number): TextReader {
  const known = oid === 0 ? assumeUndeclaredType(type) : (pgTypeOf(oid) ?? createdType(type, oid))
  if (!known) return () => undefined
  return known.isArray ? arrayReader(type, known.kind) : scalarReader(type, known.kind)
}

/** Without a declared type, as in COPY, assumes the equivalent PostgreSQL type. BIT is not supported. */
function assumeUndeclaredType(type: DuckType): OidType | undefined {
  const isArray = type.id === 'LIST' || type.id === 'ARRAY'
  const kind = sharedKind(isArray ? type.child.name : typeKey(type))
  return kind === undefined || kind === 'varbit' ? undefined : { kind, isArray }
}

/** In PostgreSQL, each ENUM and its array type have their own OIDs. The binary value is the label's text. */
function createdType(type: DuckType, oid: number): OidType | undefined {
  const isArray = type.id === 'LIST' || type.id === 'ARRAY'
  const isEnum = (isArray ? type.child : type).id === 'ENUM'
  return isEnum && isCreatedType(oid) ? { kind: 'text', isArray } : undefined
}

function arrayReader(type: DuckType, kind: PgKind): TextReader {
  if (type.id !== 'LIST' && type.id !== 'ARRAY') return () => undefined
  return (cell) => {
    const elements = readBinaryArray(cell, kind)
    return elements && arrayText(elements, type)
  }
}

function scalarReader(type: DuckType, kind: PgKind): TextReader {
  const decode = BINARY[kind]
  if (hasSameForm(kind, type.name)) return (cell) => decode(cell, 0, cell.length)
  const read = textReaderFor(type, kind)
  return (cell) => {
    const text = decode(cell, 0, cell.length)
    return text === undefined ? undefined : read(text)
  }
}

/**
 * Selects the text reader for a column. A BLOB in a text column uses DuckDB's format, in which
 * `\x61b` is valid, unlike in PostgreSQL's.
 */
export function textReaderFor(type: DuckType, kind: PgKind | undefined): TextReader {
  if (kind === 'json' || kind === 'jsonb') return jsonReader(type)
  if (kind === 'bytea' && typeKey(type) === 'GEOMETRY') return readWellKnownBinary
  return kind === 'text' && type.name === 'BLOB' ? readDuckBlob : textReader(type)
}

/** Reads a geometry from the text of a bytea. */
function readWellKnownBinary(text: string): string | undefined {
  if (!/^\\x[\da-f]*$/i.test(text) || text.length % 2 === 1) return undefined
  try {
    return rawText(geometryText(Buffer.from(text.slice(2), 'hex')))
  } catch (error) {
    if (error instanceof RangeError) return undefined
    throw error
  }
}
