import { filterSharedTypes, type WorkloadContext } from '../../core/workload.js'
import type { ScalarType } from '../columns/scalar.js'
import { COLUMN_TYPES, columnType, describeType } from '../columns/types.js'

/** DuckDB's own SQL, or the part of it that PostgreSQL understands with the same meaning. */
interface Dialect {
  readonly isShared: boolean
  readonly types: readonly ScalarType[]
  /** Looks up a type by the name that DuckDB prints. */
  readonly typeNamed: (name: string) => ScalarType
  /** Rewrites the cast in a value such as `'1.5'::FLOAT` to use this dialect's type name. */
  readonly cast: (value: string) => string
  readonly inColumn: (type: string) => string
  readonly isSortable: (type: string) => boolean
  /** Whether min() and max() accept the type and are deterministic for it. */
  readonly hasExtremes: (type: string) => boolean
  /** Returns a table `r` whose BIGINT column `i` runs from `first` to `end - 1`. */
  readonly numbers: (first: number, end: number) => string
  /** Sorts by every column of a result with this number of columns. */
  readonly byAll: (columns: number) => string
}

/** The SQL that a plan may use on this subject. */
export interface Language extends Dialect {
  readonly hasReturning: boolean
  /** The newer syntax of DuckDB that both sides have. */
  readonly syntax?: ReadonlySet<string>
  /** The tables are in a DuckLake, which has only lossless type changes and a simpler MERGE. */
  readonly isLake?: boolean
  /**
   * Whether tables declare keys and CHECK constraints. A working ON CONFLICT proves that the subject
   * has keys. An accepted PRIMARY KEY does not: servers in front of a lake may ignore it.
   */
  readonly hasKeys: boolean
}

export function chooseSqlDialect(context: WorkloadContext): Language {
  const { supports } = context
  const dialect = supports('duckdb-types') ? DUCKDB_DIALECT : SHARED
  return {
    ...dialect,
    types: filterSharedTypes(dialect.types, context),
    syntax: dialect.isShared ? undefined : context.sql?.syntax,
    hasReturning: supports('returning'),
    hasKeys: supports('on-conflict'),
  }
}

const same = (text: string) => text

export const DUCKDB_DIALECT: Dialect = {
  isShared: false,
  types: COLUMN_TYPES,
  typeNamed: columnType,
  cast: same,
  inColumn: same,
  isSortable: () => true,
  hasExtremes: (type) => describeType(type).exact === true,
  numbers: (first, end) => `range(${first === 0 ? '' : `${first}, `}${end}) AS r(i)`,
  byAll: () => 'ORDER BY ALL',
}

const ONE_BYTE = ['\\x00', '\\x41', '\\x5C', '\\x80', '\\xFF']

const without = (type: string, value: string): Partial<ScalarType> => ({
  edges: columnType(type).edges.filter((edge) => edge !== value),
})

/** Value overrides for types on which DuckDB and PostgreSQL disagree. */
const SHARED_VALUES: Readonly<Record<string, Partial<ScalarType>>> = {
  // This date is beyond PostgreSQL's range.
  DATE: without('DATE', '5881580-07-10'),
  // DuckDB 1.5.6 sorts -0.0 as 0.0, and an UPDATE to 0.0 leaves it unchanged.
  FLOAT: without('FLOAT', '-0.0'),
  DOUBLE: without('DOUBLE', '-0.0'),
  // Nor does an UPDATE replace this with '1 month', which is equal to it.
  INTERVAL: without('INTERVAL', '30 days'),
  // PostgreSQL uses a different escape syntax for multiple bytes.
  BLOB: { edges: ['', 'abc', "quote'"], ordinary: (dice) => dice.pick(ONE_BYTE) },
}

/** Types for which both systems accept the same literals. In PostgreSQL, FLOAT means DuckDB's DOUBLE. */
const SHARED_TYPES: readonly ScalarType[] = [
  ...['BOOLEAN', 'SMALLINT', 'INTEGER', 'BIGINT', 'FLOAT', 'DOUBLE'],
  ...['DECIMAL(4,1)', 'DECIMAL(9,4)', 'DECIMAL(18,2)', 'DECIMAL(38,0)', 'DECIMAL(38,10)'],
  ...['VARCHAR', 'BLOB', 'UUID', 'JSON', 'DATE', 'TIME', 'TIME WITH TIME ZONE'],
  ...['TIMESTAMP', 'TIMESTAMP WITH TIME ZONE', 'INTERVAL'],
].map((name) => ({ ...columnType(name), ...SHARED_VALUES[name] }))

const SHARED_TYPE_NAMES: Readonly<Record<string, string>> = {
  FLOAT: 'REAL',
  DOUBLE: 'DOUBLE PRECISION',
  BLOB: 'BYTEA',
}

const toSharedTypeName = (type: string) => SHARED_TYPE_NAMES[type] ?? type

/** PostgreSQL 15 has no min() and max() of these. */
const WITHOUT_EXTREMES = new Set(['BOOLEAN', 'BLOB', 'UUID'])

const SHARED: Dialect = {
  isShared: true,
  types: SHARED_TYPES,
  typeNamed: (name) => SHARED_TYPES.find((type) => type.name === name) ?? columnType(name),
  cast: (value) => value.replace(/(?<=::)\w+$/, toSharedTypeName),
  // DuckDB sorts strings by their bytes, while PostgreSQL defaults to the database's collation.
  inColumn: (type) => (type === 'VARCHAR' ? 'VARCHAR COLLATE "C"' : toSharedTypeName(type)),
  isSortable: (type) => type !== 'JSON',
  hasExtremes: (type) => describeType(type).exact === true && !WITHOUT_EXTREMES.has(type),
  numbers: (first, end) => `generate_series(${first}::BIGINT, ${end - 1}) AS r(i)`,
  byAll: (columns) =>
    `ORDER BY ${Array.from({ length: columns }, (_, index) => index + 1).join(', ')}`,
}
