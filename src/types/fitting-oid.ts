import { type DuckType, isList, typeKey } from './duck-type.js'
import { COUNTERPARTS, type PgKind, pgTypeOf, sharedKind } from './sql-types.js'

/** Types of PostgreSQL that clients read as the same kind of value. Every other type is a family of its own. */
const FAMILIES: Readonly<Partial<Record<PgKind, string>>> = {
  int2: 'whole number',
  int4: 'whole number',
  int8: 'whole number',
  oid: 'whole number',
  float4: 'float',
  float8: 'float',
  jsonb: 'json',
}

/** The families in which a number can be sent whose type only DuckDB has, such as a HUGEINT. */
const NUMBERS: ReadonlySet<string> = new Set(['whole number', 'float', 'numeric'])

/** A type that PostgreSQL has must be told as such, in any width. For others text is right, and what can hold them. */
export function isFittingOid(type: DuckType, oid: number): boolean {
  const told = pgTypeOf(oid)
  if (typeKey(type) === '"NULL"') return true
  if (told?.isArray) return isList(type) && isFittingKind(innermost(type), told.kind)
  return isFittingKind(type, told?.kind)
}

function isFittingKind(type: DuckType, told: PgKind | undefined): boolean {
  const key = typeKey(type)
  const family = told && familyOf(told)
  const isText = family === undefined || family === 'text'
  if (key === 'VARCHAR') return isText
  // DuckDB's JSON is a VARCHAR by another name, and drivers give the bits of a BIT as a text.
  if (key === 'JSON' || key === 'BIT')
    return isText || family === familyOf(sharedKind(key) ?? 'text')
  const exact = sharedKind(key)
  if (exact !== undefined) return family === familyOf(exact)
  return isText || family === 'json' || canHold(key, family)
}

/** Whether values of a type that only DuckDB has can be sent as this type, which is not text. */
function canHold(key: string, family: string): boolean {
  const wider = SENT_AS[key] ?? COUNTERPARTS.get(key)?.kind
  if (wider === undefined) return false
  return NUMBERS.has(familyOf(wider)) ? NUMBERS.has(family) : family === familyOf(wider)
}

/** Types without a counterpart that are sent as these all the same. GEOMETRY is sent as well-known binary. */
const SENT_AS: Readonly<Record<string, PgKind>> = {
  TIMESTAMP_NS: 'timestamp',
  TIME_NS: 'time',
  GEOMETRY: 'bytea',
}

function familyOf(kind: PgKind): string {
  return FAMILIES[kind] ?? kind
}

export function innermost(type: DuckType): DuckType {
  return isList(type) ? innermost(type.child) : type
}
