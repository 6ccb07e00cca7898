import { questionText } from './oracle-query-header.js'

export const PRUNED_READS_ORACLE = 'pruned-reads'

/** Two ways to compute one value of a table. */
export interface ReadPair {
  readonly name: string
  /** A query that an engine can answer from statistics, from an index, or by skipping data. */
  readonly pruned: string
  /** The same as an aggregate of `v`, the column's values. */
  readonly scanned: string
}

/** The queries of one check, which all read the same column. */
export interface ColumnReads {
  readonly table: string
  readonly column: string
  readonly pairs: readonly ReadPair[]
}

export function listAggregates(table: string, column: string): readonly ReadPair[] {
  return [
    { name: 'minimum', pruned: `SELECT min(${column}) FROM ${table}`, scanned: 'min(v)' },
    { name: 'maximum', pruned: `SELECT max(${column}) FROM ${table}`, scanned: 'max(v)' },
    { name: 'row_count', pruned: `SELECT count(*) FROM ${table}`, scanned: 'count(*)' },
  ]
}

/** Counts the rows that pass each test. A test is what follows the column, such as `IS NULL`. */
export function listFilters(
  table: string,
  column: string,
  tests: Readonly<Record<string, string>>,
): readonly ReadPair[] {
  return Object.entries(tests).map(([name, test]) => ({
    name,
    pruned: `SELECT count(*) FROM ${table} WHERE ${column} ${test}`,
    scanned: `count(CASE WHEN v ${test} THEN 1 END)`,
  }))
}

/** Reads the lowest or the highest value with a top-N query. */
export function readExtreme(table: string, column: string, direction: 'ASC' | 'DESC'): ReadPair {
  return {
    name: direction === 'ASC' ? 'lowest' : 'highest',
    pruned: `SELECT ${column} FROM ${table} ORDER BY ${column} ${direction} NULLS LAST LIMIT 1`,
    scanned: direction === 'ASC' ? 'min(v)' : 'max(v)',
  }
}

/**
 * Prints one statement, so that both forms read the same snapshot even on a lagging node. The scan
 * passes its values through an array, which hides the table's statistics from the optimizer.
 */
export function printComparison({ table, column, pairs }: ColumnReads): string {
  const items = pairs.map(
    ({ name, pruned, scanned }) => `  (${pruned}) AS ${name}, ${scanned} AS ${name}_by_scan`,
  )
  const differs = pairs.map(({ name }) => `${name} IS DISTINCT FROM ${name}_by_scan`)
  return questionText(
    { oracle: PRUNED_READS_ORACLE, rule: 'scan' },
    ['Returns a row only if a query and a full scan give different results.'],
    `SELECT * FROM (SELECT\n${items.join(',\n')}
  FROM (SELECT unnest(array_agg(${column})) AS v FROM ${table}) AS scanned
) AS results WHERE ${differs.join(' OR ')}`,
  )
}
