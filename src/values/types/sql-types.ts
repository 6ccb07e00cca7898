/**
 * The types that DuckDB and PostgreSQL share. Each row has PostgreSQL's name, the type's OID and
 * its array OID, from pg_type.dat.
 */
const SHARED = {
  BOOLEAN: ['bool', 16, 1000],
  SMALLINT: ['int2', 21, 1005],
  INTEGER: ['int4', 23, 1007],
  BIGINT: ['int8', 20, 1016],
  DECIMAL: ['numeric', 1700, 1231],
  FLOAT: ['float4', 700, 1021],
  DOUBLE: ['float8', 701, 1022],
  VARCHAR: ['text', 25, 1009],
  JSON: ['json', 114, 199],
  BLOB: ['bytea', 17, 1001],
  BIT: ['varbit', 1562, 1563],
  UUID: ['uuid', 2950, 2951],
  DATE: ['date', 1082, 1182],
  TIME: ['time', 1083, 1183],
  'TIME WITH TIME ZONE': ['timetz', 1266, 1270],
  TIMESTAMP: ['timestamp', 1114, 1115],
  'TIMESTAMP WITH TIME ZONE': ['timestamptz', 1184, 1185],
  INTERVAL: ['interval', 1186, 1187],
} as const

/** DuckDB-only types, each with the shared type that can hold all its values, or null if none can. */
const DUCKDB_ONLY = {
  TINYINT: 'SMALLINT',
  UTINYINT: 'SMALLINT',
  USMALLINT: 'INTEGER',
  UINTEGER: 'BIGINT',
  UBIGINT: 'DECIMAL',
  HUGEINT: 'DECIMAL',
  UHUGEINT: 'DECIMAL',
  BIGNUM: 'DECIMAL',
  TIME_NS: null,
  TIMESTAMP_S: 'TIMESTAMP',
  TIMESTAMP_MS: 'TIMESTAMP',
  TIMESTAMP_NS: null,
  '"NULL"': null,
} as const

/** PostgreSQL-only types. Each row has the kind, the OID and the array OID (0 if there is no array type). */
const POSTGRES_ONLY = {
  char: ['text', 18, 1002],
  name: ['text', 19, 1003],
  oid: ['oid', 26, 1028],
  xid: ['oid', 28, 1011],
  cid: ['oid', 29, 1012],
  xml: ['text', 142, 143],
  unknown: ['text', 705, 0],
  bpchar: ['text', 1042, 1014],
  varchar: ['text', 1043, 1015],
  bit: ['varbit', 1560, 1561],
  cstring: ['text', 2275, 1263],
  jsonb: ['jsonb', 3802, 3807],
} as const

/** The short names that DuckDB accepts for long ones. */
const ALIASES = {
  TIMETZ: 'TIME WITH TIME ZONE',
  TIMESTAMPTZ: 'TIMESTAMP WITH TIME ZONE',
} as const

/** DuckDB's integer types, which share their codecs. */
export const INTEGERS = [
  ...(['TINYINT', 'SMALLINT', 'INTEGER', 'BIGINT', 'HUGEINT', 'BIGNUM'] as const),
  ...(['UTINYINT', 'USMALLINT', 'UINTEGER', 'UBIGINT', 'UHUGEINT'] as const),
]

type SharedName = keyof typeof SHARED
type DuckName = SharedName | keyof typeof DUCKDB_ONLY
type SharedKind = (typeof SHARED)[SharedName][0]
type PgName = SharedKind | keyof typeof POSTGRES_ONLY

/** Types of the same kind have the same text format and the same binary format. */
export type PgKind = SharedKind | (typeof POSTGRES_ONLY)[keyof typeof POSTGRES_ONLY][0]

const sharedNames = Object.keys(SHARED) as SharedName[]

/** DuckDB's scalar types without parameters. */
export const SCALAR_NAMES: readonly string[] = [
  ...sharedNames.filter((name) => name !== 'DECIMAL'),
  ...Object.keys(DUCKDB_ONLY),
]

/** SCALAR_NAMES plus their aliases. */
export const SCALAR_SPELLINGS = [...SCALAR_NAMES, ...Object.keys(ALIASES)]

/**
 * Builds a codec table keyed by DuckDB type name, including aliases. Omitting the codec for a type
 * is a compile error.
 */
export function buildCodecTable<T>(
  integer: T,
  others: Readonly<Record<Exclude<DuckName, 'DECIMAL' | (typeof INTEGERS)[number]>, T>>,
): Readonly<Record<string, T>> {
  const all = { ...others, ...Object.fromEntries(INTEGERS.map((name) => [name, integer])) }
  const short = Object.entries(ALIASES).map(([alias, name]) => [alias, all[name]])
  return { ...all, ...Object.fromEntries(short) }
}

const PG_TYPES: readonly (readonly [PgName, PgKind, oid: number, arrayOid: number])[] = [
  ...Object.values(SHARED).map(([name, ...oids]) => [name, name, ...oids] as const),
  ...Object.entries(POSTGRES_ONLY).map(([name, row]) => [name as PgName, ...row] as const),
]

export const OID = Object.fromEntries(PG_TYPES.map(([name, , oid]) => [name, oid])) as Readonly<
  Record<PgName, number>
>

/**
 * The array OIDs used for lists of scalars. They are sorted as strings, which is the order that
 * reports print them in.
 */
export const ARRAY_OIDS: readonly number[] = [
  ...Object.values(SHARED).map(([, , arrayOid]) => arrayOid),
  ...[POSTGRES_ONLY.oid[2], POSTGRES_ONLY.varchar[2], POSTGRES_ONLY.bit[2]],
].toSorted()

/** Maps each shared PostgreSQL kind to its DuckDB type. */
export const NAMES_BY_KIND = Object.fromEntries(
  sharedNames.map((name) => [SHARED[name][0], name]),
) as Readonly<Record<SharedKind, SharedName>>

/** Returns the PostgreSQL kind of a shared type, or undefined for other types. */
export function getPgKindOfSharedType(name: string): PgKind | undefined {
  return (SHARED as Readonly<Record<string, readonly [PgKind, ...unknown[]]>>)[name]?.[0]
}

/** The PostgreSQL type that can hold all values of a DuckDB type. */
export interface PostgresCounterpart {
  readonly kind: PgKind
  readonly oid: number
  readonly arrayOid: number
  /** Whether it can hold more values than DuckDB's type. */
  readonly isWider: boolean
}

function buildPostgresCounterpart(name: SharedName, isWider: boolean): PostgresCounterpart {
  const [kind, oid, arrayOid] = SHARED[name]
  return { kind, oid, arrayOid, isWider }
}

/**
 * Keyed by DuckDB type name, including aliases. A type has no entry if no PostgreSQL type can hold
 * all its values.
 */
export const COUNTERPARTS: ReadonlyMap<string, PostgresCounterpart> = new Map([
  ...sharedNames.map((name) => [name, buildPostgresCounterpart(name, name === 'DECIMAL')] as const),
  ...Object.entries(ALIASES).map(
    ([alias, name]) => [alias, buildPostgresCounterpart(name, false)] as const,
  ),
  ...Object.entries(DUCKDB_ONLY).flatMap(([name, wider]) =>
    wider === null ? [] : [[name, buildPostgresCounterpart(wider, true)] as const],
  ),
])

/** The OIDs of the counterparts of these types, by DuckDB's name. */
export function mapNamesToOids(...names: readonly DuckName[]): Readonly<Record<string, number>> {
  return Object.fromEntries(names.map((name) => [name, COUNTERPARTS.get(name)?.oid ?? 0]))
}

/** The bytes of PostgreSQL's types of a fixed size. A RowDescription has -1 for the others. */
export const TYPE_SIZES: Readonly<Partial<Record<PgKind, number>>> = {
  bool: 1,
  int2: 2,
  int4: 4,
  int8: 8,
  float4: 4,
  float8: 8,
  uuid: 16,
  date: 4,
  time: 8,
  timetz: 12,
  timestamp: 8,
  timestamptz: 8,
  interval: 16,
}

/** The type that an OID identifies: a scalar type, or an array of one. */
export interface OidType {
  readonly kind: PgKind
  readonly isArray: boolean
}

const BY_OID = new Map<number, OidType>(
  PG_TYPES.flatMap(([, kind, oid, arrayOid]) => [
    [oid, { kind, isArray: false }],
    ...(arrayOid === 0 ? [] : ([[arrayOid, { kind, isArray: true }]] as const)),
  ]),
)

export function findPgTypeByOid(oid: number): OidType | undefined {
  return BY_OID.get(oid)
}

/** Returns PostgreSQL's name for an OID. Unlike the kind, this distinguishes `varchar[]` from `text[]`. */
export function findTypeNameByOid(oid: number): string | undefined {
  const [name, , own] = PG_TYPES.find(([, , ...oids]) => oid > 0 && oids.includes(oid)) ?? []
  return name && `${name}${own === oid ? '' : '[]'}`
}

const WITH_ANY_LETTERS: ReadonlySet<PgKind> = new Set(['text', 'json', 'jsonb'])

/** Whether the text of all values of this type has only ASCII characters. False for types that are not known here. */
export function isAsciiType(oid: number): boolean {
  const known = findPgTypeByOid(oid)
  return known !== undefined && !WITH_ANY_LETTERS.has(known.kind)
}

/** PostgreSQL's built-in types have OIDs below this. */
const CREATED_OID_MIN = 16_384

/** Whether a type was created on the server, as an ENUM is in PostgreSQL. */
export function isCreatedType(oid: number): boolean {
  return oid >= CREATED_OID_MIN
}

export function findFixedSize(oid: number): number | undefined {
  const type = BY_OID.get(oid)
  return type && !type.isArray ? TYPE_SIZES[type.kind] : undefined
}
