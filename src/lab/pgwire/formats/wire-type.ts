import { type DuckType, parseDuckType, typeKey } from '../../../types/duck-type.js'
import { COUNTERPARTS, OID, type PgKind } from '../../../types/sql-types.js'
import { duckdbText } from '../../../values/duckdb/duckdb-text.js'
import { fromDuckDB } from '../../../values/duckdb/from-duckdb.js'
import { pgArrayText } from '../../../values/postgres/pg-array-text.js'
import { BINARY_WRITERS } from '../../../values/postgres/pg-binary-writers.js'
import { arrayOfBytes } from '../../../values/postgres/to-pg-binary.js'
import { EngineError } from '../../engine.js'
import { PG_TEXT } from './pg-text.js'

/** How values of one DuckDB type are sent: the type in the RowDescription, and the values in both formats. */
export interface WireType {
  readonly oid: number
  /** The size in bytes, or -1 for a variable-length type. */
  readonly size: number
  /** PostgreSQL's type modifier, -1 for none. */
  readonly modifier: number
  readonly text: (value: unknown) => string
  readonly binary: (value: unknown) => Buffer
}

/** The wire type of a DuckDB type. A type that PostgreSQL does not have is sent as text in DuckDB's own spelling. */
export function wireType(duckdbType: string): WireType {
  const type = parseDuckType(duckdbType)
  const isList = (type.id === 'LIST' || type.id === 'ARRAY') && isScalar(type.child)
  return isList ? arrayType(type.child) : scalarType(type)
}

function isScalar(type: DuckType): boolean {
  return type.id === 'SCALAR' || type.id === 'DECIMAL' || type.id === 'ENUM'
}

const SIZES: Readonly<Partial<Record<PgKind, number>>> = {
  ...{ bool: 1, int2: 2, int4: 4, int8: 8, float4: 4, float8: 8, uuid: 16 },
  ...{ date: 4, time: 8, timetz: 12, timestamp: 8, timestamptz: 8, interval: 16 },
}

function counterpartOf(type: DuckType) {
  return COUNTERPARTS.get(type.name === '"NULL"' ? 'INTEGER' : typeKey(type))
}

function scalarType(type: DuckType): WireType {
  const { kind, oid } = counterpartOf(type) ?? { kind: 'text', oid: OID.text }
  const text = (value: unknown) =>
    kind === 'text'
      ? (duckdbText(value, type) ?? '')
      : (PG_TEXT[kind] ?? String)(fromDuckDB(value, type) ?? '')
  const binary = (value: unknown) => {
    if (kind === 'text') return Buffer.from(text(value))
    const bytes = BINARY_WRITERS[kind]?.(fromDuckDB(value, type) ?? '')
    if (bytes) return bytes
    const message = `Out of Range Error: ${type.name} is outside of what PostgreSQL's binary format holds`
    throw new EngineError(message, 'out-of-range', '22008')
  }
  // The type modifier of numeric(p,s) contains the precision and the scale.
  const modifier = type.id === 'DECIMAL' ? ((type.width << 16) | type.scale) + 4 : -1
  return { oid, size: SIZES[kind] ?? -1, modifier, text, binary }
}

function arrayType(child: DuckType): WireType {
  const { oid, modifier, text, binary } = scalarType(child)
  const items = <T>(value: unknown, convert: (item: unknown) => T) =>
    (value as { readonly items: readonly unknown[] }).items.map((item) =>
      item === null || item === undefined ? null : convert(item),
    )
  return {
    oid: counterpartOf(child)?.arrayOid ?? COUNTERPARTS.get('VARCHAR')?.arrayOid ?? 0,
    size: -1,
    modifier,
    text: (value) => pgArrayText(items(value, text)),
    binary: (value) => arrayOfBytes(items(value, binary), oid),
  }
}
