import { type DuckType, getBaseTypeName, isList } from './duck-type.js'
import { COUNTERPARTS, findPgTypeByOid, getPgKindOfSharedType, type PgKind } from './sql-types.js'

/**
 * Groups the PostgreSQL types that clients read as the same kind of value. Every other type is its
 * own family.
 */
const FAMILIES: Readonly<Partial<Record<PgKind, string>>> = {
  int2: 'whole number',
  int4: 'whole number',
  int8: 'whole number',
  oid: 'whole number',
  float4: 'float',
  float8: 'float',
  jsonb: 'json',
}

/** The families that can carry a DuckDB-only numeric type, such as HUGEINT. */
const NUMBERS: ReadonlySet<string> = new Set(['whole number', 'float', 'numeric'])

/**
 * Whether an OID is acceptable for a DuckDB type. A type that PostgreSQL also has must be reported
 * as that type, in any width (see `isTooNarrow`). Other types may be reported as text, or as any type that can hold
 * them.
 */
export function isFittingOid(type: DuckType, oid: number): boolean {
  const reported = findPgTypeByOid(oid)
  if (getBaseTypeName(type) === '"NULL"') return true
  if (reported?.isArray)
    return isList(type) && isFittingKind(getInnermostElementType(type), reported.kind)
  return isFittingKind(type, reported?.kind)
}

const BYTES: Readonly<Partial<Record<PgKind, number>>> = {
  int2: 2,
  int4: 4,
  int8: 8,
  float4: 4,
  float8: 8,
}

/**
 * Whether an OID names a narrower number than the DuckDB type, such as int2 for INTEGER. A driver
 * that picks its variable by the OID then overflows or rounds.
 */
export function isTooNarrow(type: DuckType, oid: number): boolean {
  const reported = findPgTypeByOid(oid)
  const element = reported?.isArray ? getInnermostElementType(type) : type
  const needed = COUNTERPARTS.get(getBaseTypeName(element))?.kind
  if (!reported || !needed || getTypeFamily(needed) !== getTypeFamily(reported.kind)) return false
  return (BYTES[reported.kind] ?? Infinity) < (BYTES[needed] ?? 0)
}

function isFittingKind(type: DuckType, reported: PgKind | undefined): boolean {
  const key = getBaseTypeName(type)
  const family = reported && getTypeFamily(reported)
  const isText = family === undefined || family === 'text'
  if (key === 'VARCHAR') return isText
  // DuckDB's JSON is an alias of VARCHAR, and drivers return a BIT as a string of bits.
  if (key === 'JSON' || key === 'BIT')
    return isText || family === getTypeFamily(getPgKindOfSharedType(key) ?? 'text')
  const exact = getPgKindOfSharedType(key)
  if (exact !== undefined) return family === getTypeFamily(exact)
  return isText || family === 'json' || canHold(key, family)
}

/** Whether a DuckDB-only type can be sent as this non-text family. */
function canHold(key: string, family: string): boolean {
  const wider = SENT_AS[key] ?? COUNTERPARTS.get(key)?.kind
  if (wider === undefined) return false
  return NUMBERS.has(getTypeFamily(wider)) ? NUMBERS.has(family) : family === getTypeFamily(wider)
}

/**
 * Types without an exact counterpart, and the types that they may be sent as anyway. GEOMETRY is
 * sent as well-known binary.
 */
const SENT_AS: Readonly<Record<string, PgKind>> = {
  TIMESTAMP_NS: 'timestamp',
  TIME_NS: 'time',
  GEOMETRY: 'bytea',
}

function getTypeFamily(kind: PgKind): string {
  return FAMILIES[kind] ?? kind
}

export function getInnermostElementType(type: DuckType): DuckType {
  return isList(type) ? getInnermostElementType(type.child) : type
}
