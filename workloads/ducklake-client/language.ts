import { chooseSqlDialect, type Language } from '../../src/building-blocks.js'

/**
 * Types that DuckLake lacks, or that Parquet stores with less precision. With a PostgreSQL catalog, VARIANT is never inlined and
 * TIME_NS fails (corpus/known).
 */
const EXCLUDED =
  /BIGNUM|\bBIT\b|ENUM|UNION|VARIANT|TIME_NS|\[\d+\]|HUGEINT|INTERVAL|TIME WITH|TIMETZ/

const CAPABILITIES: readonly string[] = ['duckdb-types', 'schemas', 'transactions']

const DUCKDB = chooseSqlDialect({ supports: () => true, maxSteps: 0 })

/** The client is always DuckDB, whichever server holds its catalog. */
export const LAKE_LANGUAGE: Language = {
  ...DUCKDB,
  types: DUCKDB.types.filter(({ name }) => !EXCLUDED.test(name)),
  has: (need) => CAPABILITIES.includes(need),
  isLake: true,
}
