import type { CatalogState } from './catalogs.js'
import { isInlinedDeleteTable, substituteTableName } from './inlined.js'
import { ROWS } from './invariants/inlined.js'

/** How many of the newest versions are queried at a checkpoint. */
const NEWEST_MAX = 12
/** The final check queries this many of the newest versions, and about as many evenly spaced older ones. */
const AT_END_MAX = 32
/** Each checkpoint also queries one older version. This prime number spreads the choice over all of them. */
const STRIDE = 7919

export type QueriedVersions =
  | { readonly kind: 'checkpoint'; readonly n: number }
  | { readonly kind: 'end' }
  | { readonly kind: 'version'; readonly snapshot: string }

const live = (alias: string) =>
  `${alias}.begin_snapshot <= a.v AND (${alias}.end_snapshot IS NULL OR a.v < ${alias}.end_snapshot)`

/**
 * Builds a query that returns a `counters` row for each version, and a `shows` row with the id, row
 * count and name of each of its tables. The row count is `?` if a data file holds rows of several
 * versions, because only the file itself says which rows are older.
 */
export function buildVersionContentsQuery(
  { prefix, inlined }: CatalogState,
  moment: QueriedVersions,
): string {
  const rows = inlined.filter((table) => !isInlinedDeleteTable(table))
  const deletes = inlined.filter(isInlinedDeleteTable)
  const parts = [
    DATA_FILES,
    DELETE_FILES,
    ...(rows.length > 0 ? [buildInlinedRowCountSql(rows)] : []),
    ...(deletes.length > 0 ? [buildInlinedDeleteCountSql(deletes)] : []),
  ]
  const sql = `WITH a(v) AS (SELECT s.snapshot_id FROM {M}ducklake_snapshot s ${buildVersionFilter(moment)}),
parts(v, table_id, n, partial) AS (${parts.join('\nUNION ALL ')}),
sums(v, table_id, n, partial) AS (SELECT v, table_id, CAST(SUM(n) AS BIGINT), SUM(partial) FROM parts GROUP BY v, table_id)
SELECT 'counters' AS invariant, s.snapshot_id AS snapshot,
concat(s.schema_version, ' ', s.next_catalog_id, ' ', s.next_file_id) AS detail
FROM a JOIN {M}ducklake_snapshot s ON s.snapshot_id = a.v
UNION ALL SELECT 'shows', a.v, concat(t.table_id, ' ',
CASE WHEN s.partial > 0 THEN '?' ELSE concat(COALESCE(s.n, 0)) END, ' ', t.schema_id, '.', t.table_name)
FROM a JOIN {M}ducklake_table t ON ${live('t')} LEFT JOIN sums s ON s.v = a.v AND s.table_id = t.table_id`
  return sql.replaceAll('{M}', prefix)
}

function buildVersionFilter(moment: QueriedVersions): string {
  if (moment.kind === 'version') return `WHERE s.snapshot_id = ${moment.snapshot}`
  // Subtracts the remainder first, because DuckDB's `/` divides integers as floats.
  const gap = `(n.newest - mod(n.newest, ${AT_END_MAX})) / ${AT_END_MAX} + 1`
  const which =
    moment.kind === 'end'
      ? `s.snapshot_id > n.newest - ${AT_END_MAX} OR mod(s.snapshot_id, ${gap}) = 0`
      : `s.snapshot_id > n.newest - ${NEWEST_MAX} OR s.snapshot_id = mod(${moment.n * STRIDE}, n.newest + 1)`
  return `\nCROSS JOIN (SELECT MAX(snapshot_id) AS newest FROM {M}ducklake_snapshot) n WHERE ${which}`
}

const partial = (alias: string) => `SUM(CASE WHEN ${alias}.partial_max > a.v THEN 1 ELSE 0 END)`

const DATA_FILES = `SELECT a.v, f.table_id, SUM(f.record_count), ${partial('f')}
FROM a JOIN {M}ducklake_data_file f ON ${live('f')} GROUP BY a.v, f.table_id`

const DELETE_FILES = `SELECT a.v, d.table_id, -SUM(d.delete_count), ${partial('d')} FROM a
JOIN {M}ducklake_delete_file d ON ${live('d')}
JOIN {M}ducklake_data_file f ON f.data_file_id = d.data_file_id AND ${live('f')} GROUP BY a.v, d.table_id`

// One join over all tables: with one join for each of hundreds of tables, DuckDB would take seconds to plan the query.

function buildInlinedRowCountSql(tables: readonly string[]): string {
  const all = buildUnionOverTables(
    `SELECT CAST({t} AS BIGINT) AS t, ge_begin AS b, ge_end AS e FROM ${ROWS}`,
    tables,
  )
  return `SELECT a.v, r.t, COUNT(*), 0 FROM a
JOIN (${all}) r ON r.b <= a.v AND (r.e IS NULL OR a.v < r.e) GROUP BY a.v, r.t`
}

function buildInlinedDeleteCountSql(tables: readonly string[]): string {
  const all = buildUnionOverTables(
    'SELECT CAST({t} AS BIGINT) AS t, file_id AS f, begin_snapshot AS b FROM {M}{T}',
    tables,
  )
  return `SELECT a.v, d.t, -COUNT(*), 0 FROM a JOIN (${all}) d ON d.b <= a.v
JOIN {M}ducklake_data_file f ON f.data_file_id = d.f AND ${live('f')} GROUP BY a.v, d.t`
}

function buildUnionOverTables(sql: string, tables: readonly string[]): string {
  return tables.map((table) => substituteTableName(sql, table)).join('\nUNION ALL ')
}
