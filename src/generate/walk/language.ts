import type { Capability } from '../../core/profile.js'
import { type OptionalSyntax, SYNTAX_PROBES } from '../../core/shared-sql.js'
import { filterSharedTypes, type WorkloadContext } from '../../core/workload.js'
import type { ScalarType } from '../columns/scalar.js'
import { COLUMN_TYPES, columnType } from '../columns/types.js'

/** The SQL that a plan may use on a subject. */
export interface Language {
  /** Only the part of DuckDB's SQL that PostgreSQL understands with the same meaning. */
  readonly isShared: boolean
  /** The tables are in a DuckLake, which has no keys, only lossless type changes and a simpler MERGE. */
  readonly isLake?: boolean
  readonly types: readonly ScalarType[]
  /** Rewrites the cast in a value such as `'1.5'::FLOAT` to use this dialect's type name. */
  readonly cast: (value: string) => string
  readonly inColumn: (type: string) => string
  readonly has: (need: Need) => boolean
  /** The reference's DuckDB, if it is not the bundled one. */
  readonly library?: string
}

/**
 * `plain` is DuckDB outside a lake. `on-conflict` also stands for keys and CHECK constraints: a working ON CONFLICT
 * proves that the subject has keys. An accepted PRIMARY KEY does not, because servers in front of a lake may ignore it.
 */
export type Need = Capability | OptionalSyntax | 'plain' | 'postgres'

export function chooseSqlDialect(context: WorkloadContext): Language {
  const isShared = !context.supports('duckdb-types')
  const has = (need: Need): boolean => {
    if (need === 'plain' || need === 'postgres') return isShared === (need === 'postgres')
    if (need in SYNTAX_PROBES) return !isShared && !!context.sql?.syntax.has(need as OptionalSyntax)
    return context.supports(need as Capability)
  }
  return {
    isShared,
    has,
    library: context.sql?.library,
    types: filterSharedTypes(isShared ? SHARED_TYPES : COLUMN_TYPES, context),
    cast: (value) => (isShared ? value.replace(/(?<=::)\w+$/, toSharedTypeName) : value),
    inColumn: (type) => (isShared ? toSharedColumnType(type) : type),
  }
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
  BLOB: { edges: ['', 'abc', 'a b'], ordinary: (dice) => dice.pick(ONE_BYTE) },
}

/** Types for which both systems accept the same literals. */
const SHARED_TYPES: readonly ScalarType[] = [
  ...['BOOLEAN', 'SMALLINT', 'INTEGER', 'BIGINT', 'FLOAT', 'DOUBLE'],
  ...['DECIMAL(4,1)', 'DECIMAL(9,4)', 'DECIMAL(18,2)', 'DECIMAL(38,0)', 'DECIMAL(38,10)'],
  ...['VARCHAR', 'BLOB', 'UUID', 'JSON', 'DATE', 'TIME', 'TIME WITH TIME ZONE'],
  ...['TIMESTAMP', 'TIMESTAMP WITH TIME ZONE', 'INTERVAL'],
].map((name) => ({ ...columnType(name), ...SHARED_VALUES[name] }))

/** In PostgreSQL, FLOAT means DuckDB's DOUBLE. */
const SHARED_TYPE_NAMES: Readonly<Record<string, string>> = {
  FLOAT: 'REAL',
  DOUBLE: 'DOUBLE PRECISION',
  BLOB: 'BYTEA',
}

function toSharedTypeName(type: string): string {
  return SHARED_TYPE_NAMES[type] ?? type
}

/** DuckDB sorts strings by their bytes, while PostgreSQL defaults to the database's collation. */
function toSharedColumnType(type: string): string {
  return type === 'VARCHAR' ? 'VARCHAR COLLATE "C"' : toSharedTypeName(type)
}
