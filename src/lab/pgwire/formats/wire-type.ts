import { formatAsDuckDBText } from '../../../values/duckdb/duckdb-text.js'
import { canonicalizeDuckDBValue } from '../../../values/duckdb/from-duckdb.js'
import { formatPgArray } from '../../../values/postgres/pg-array-text.js'
import { BINARY_WRITERS } from '../../../values/postgres/pg-binary-writers.js'
import { encodeBinaryArray } from '../../../values/postgres/to-pg-binary.js'
import { type DuckType, getBaseTypeName, parseDuckType } from '../../../values/types/duck-type.js'
import { COUNTERPARTS, OID, TYPE_SIZES } from '../../../values/types/sql-types.js'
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
export function toWireType(duckdbType: string): WireType {
  const type = parseDuckType(duckdbType)
  const isList = (type.id === 'LIST' || type.id === 'ARRAY') && isScalar(type.child)
  return isList ? buildArrayWireType(type.child) : buildScalarWireType(type)
}

function isScalar(type: DuckType): boolean {
  return type.id === 'SCALAR' || type.id === 'DECIMAL' || type.id === 'ENUM'
}

function findPgCounterpart(type: DuckType) {
  return COUNTERPARTS.get(type.name === '"NULL"' ? 'INTEGER' : getBaseTypeName(type))
}

function buildScalarWireType(type: DuckType): WireType {
  const { kind, oid } = findPgCounterpart(type) ?? { kind: 'text', oid: OID.text }
  const text = (value: unknown) =>
    kind === 'text'
      ? (formatAsDuckDBText(value, type) ?? '')
      : (PG_TEXT[kind] ?? String)(canonicalizeDuckDBValue(value, type) ?? '')
  const binary = (value: unknown) => {
    if (kind === 'text') return Buffer.from(text(value))
    const bytes = BINARY_WRITERS[kind]?.(canonicalizeDuckDBValue(value, type) ?? '')
    if (bytes) return bytes
    const message = `Out of Range Error: ${type.name} is outside of what PostgreSQL's binary format holds`
    throw new EngineError(message, 'out-of-range', '22008')
  }
  // The type modifier of numeric(p,s) contains the precision and the scale.
  const modifier = type.id === 'DECIMAL' ? ((type.width << 16) | type.scale) + 4 : -1
  return { oid, size: TYPE_SIZES[kind] ?? -1, modifier, text, binary }
}

function buildArrayWireType(child: DuckType): WireType {
  const { oid, modifier, text, binary } = buildScalarWireType(child)
  const items = <T>(value: unknown, convert: (item: unknown) => T) =>
    (value as { readonly items: readonly unknown[] }).items.map((item) =>
      item === null || item === undefined ? null : convert(item),
    )
  return {
    oid: findPgCounterpart(child)?.arrayOid ?? COUNTERPARTS.get('VARCHAR')?.arrayOid ?? 0,
    size: -1,
    modifier,
    text: (value) => formatPgArray(items(value, text)),
    binary: (value) => encodeBinaryArray(items(value, binary), oid),
  }
}
