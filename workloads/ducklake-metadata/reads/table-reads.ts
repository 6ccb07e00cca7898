import type { Catalog } from '../catalog/catalog.js'
import {
  getInlinedDeleteTableName,
  getSystemColumnNames,
  hasInlinedDeletes,
  listInlinedTables,
} from '../catalog/inlining.js'
import { formatStatsSelectList } from '../catalog/tables.js'
import { defineTableQueries, pickByIndex } from '../operation.js'
import {
  buildSingleRowQuery,
  buildTableExistsQuery,
  buildUnorderedQuery,
  type ClientQuery,
  type ClientQueryMaker,
  formatVisibleAtSnapshot,
} from '../read.js'

export function buildTableStatsQuery({ spec }: Catalog, tableId: number): ClientQuery {
  const sql = `
SELECT ${formatStatsSelectList(spec)}
FROM {M}.ducklake_table_stats
LEFT JOIN {M}.ducklake_table_column_stats USING (table_id)
WHERE table_id = ${tableId}  AND record_count IS NOT NULL AND file_size_bytes IS NOT NULL
ORDER BY table_id;`
  return buildUnorderedQuery(sql, 'table-stats')
}

export const anyTableStats = defineTableQueries(({ catalog, tableId }) => [
  buildTableStatsQuery(catalog, tableId),
])

export function probeInlinedDeletes(catalog: Catalog, tableId: number): ClientQuery {
  const exists = hasInlinedDeletes(catalog, tableId)
  const feature = exists ? 'inlined-deletes-probed' : 'inlined-deletes-absent'
  return buildTableExistsQuery(getInlinedDeleteTableName(tableId), exists, feature)
}

/** COUNT(*) from the statistics, without a scan, at the newest or an older version. */
export const countFromMetadata = defineTableQueries(({ catalog, tableId, value }) => {
  const version = value % 3 === 0 ? value % (catalog.snapshotId + 1) : catalog.snapshotId
  const inlined = listInlinedTables(catalog, tableId).map((row) => {
    const sql = `
SELECT COUNT(*) AS ge_count
FROM {M}.${String(row.table_name)}
WHERE ${formatVisibleAtSnapshot(version, '', getSystemColumnNames(catalog.spec))}`
    return buildSingleRowQuery(sql, 'count-inlined')
  })
  const count = buildSingleRowQuery(countText(catalog, tableId, version), 'count-from-metadata')
  return [probeInlinedDeletes(catalog, tableId), count, ...inlined]
})

function countText(catalog: Catalog, tableId: number, version: number): string {
  const live = formatVisibleAtSnapshot(version, 'data.')
  const inlined = hasInlinedDeletes(catalog, tableId)
    ? `COALESCE((SELECT COUNT(*) FROM {M}.${getInlinedDeleteTableName(tableId)} del
            JOIN {M}.ducklake_data_file data ON del.file_id = data.data_file_id
            WHERE del.begin_snapshot <= ${version} AND data.table_id = ${tableId} AND ${live}), 0)`
    : '0'
  return `
SELECT
  COALESCE((SELECT SUM(record_count) FROM {M}.ducklake_data_file
            WHERE table_id = ${tableId} AND ${formatVisibleAtSnapshot(version)}), 0)
  -
  COALESCE((SELECT SUM(del.delete_count) FROM {M}.ducklake_delete_file del
            JOIN {M}.ducklake_data_file data ON del.data_file_id = data.data_file_id
            WHERE del.table_id = ${tableId} AND ${formatVisibleAtSnapshot(version, 'del.')} AND ${live}), 0)
  -
  ${inlined} AS ge_count`
}

/**
 * Filter queries on metadata tables: the table, two columns to select, and the column to compare
 * with a constant.
 */
const FILTERED = [
  ['ducklake_snapshot', 'snapshot_id', 'schema_version', 'snapshot_id'],
  ['ducklake_data_file', 'data_file_id', 'path', 'begin_snapshot'],
  ['ducklake_table', 'table_id', 'table_name', 'begin_snapshot'],
  ['ducklake_column', 'table_id', 'column_id', 'begin_snapshot'],
  ['ducklake_table_stats', 'table_id', 'record_count', 'record_count'],
] as const

/** Constants around powers of ten, because numbers and their texts sort differently there. */
const CONSTANTS = [9, 10, 100]

/** The postgres extension reads through COPY. One in this many queries does the same. */
const COPIED_EVERY = 5

/** DuckDB's postgres extension quotes names, and also a constant that is compared with a BIGINT column. */
export const pushedDown: ClientQueryMaker = (_, { target, value }) => {
  const [table, one, other, compared] = pickByIndex(FILTERED, target) ?? FILTERED[0]
  const operator = value % 2 === 0 ? '<=' : '>='
  const constant = pickByIndex(CONSTANTS, value)
  const sql = `SELECT "${one}", "${other}" FROM {M}."${table}" WHERE "${compared}" ${operator} '${constant}'`
  const read = buildUnorderedQuery(sql, 'pushed-down-filter')
  return [value % COPIED_EVERY === 0 ? { ...read, delivery: 'copy' } : read]
}

export const upkeepReads = defineTableQueries(({ table, tableId, value }) => {
  const forms = [
    'SELECT DISTINCT table_id FROM {M}.ducklake_table_stats',
    'SELECT DISTINCT schema_version FROM {M}.ducklake_snapshot',
    'SELECT data_file_id, path, path_is_relative, schedule_start FROM {M}.ducklake_files_scheduled_for_deletion',
    SUPERSEDED_TABLES.sql,
    `SELECT begin_snapshot FROM {M}.ducklake_table WHERE table_id = ${tableId}`,
    `
SELECT s.path, s.path_is_relative
FROM {M}.ducklake_schema s
WHERE schema_id = ${Number(table.schema_id)};`,
  ]
  return [buildUnorderedQuery(pickByIndex(forms, value) ?? SUPERSEDED_TABLES.sql, 'upkeep-reads')]
})

/**
 * Queries the files from which other clients have deleted rows. A client that deletes from the same
 * table uses them to detect a conflict.
 */
export function buildTouchedFilesQuery(since: number): ClientQuery {
  const sql = `
SELECT data_file_id
FROM {M}.ducklake_delete_file
WHERE begin_snapshot > ${since}
UNION ALL
SELECT data_file_id
FROM {M}.ducklake_data_file
WHERE end_snapshot IS NOT NULL AND end_snapshot > ${since}`
  return buildUnorderedQuery(sql, 'delete-conflict-check')
}

export const SUPERSEDED_TABLES = buildUnorderedQuery(`
SELECT idt.table_id, idt.schema_version, idt.table_name
FROM {M}.ducklake_inlined_data_tables idt
WHERE idt.schema_version < (
    SELECT MAX(idt2.schema_version)
    FROM {M}.ducklake_inlined_data_tables idt2
    WHERE idt2.table_id = idt.table_id
);`)
