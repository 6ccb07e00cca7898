import { quoteString } from '../../../src/building-blocks.js'
import { findLivePartitioning } from '../catalog/add-files.js'
import { type Catalog, getMetadataRows } from '../catalog/catalog.js'
import { listTopLevelScalarColumns, type ScalarColumn } from '../catalog/columns.js'
import { formatFileSelectList } from '../catalog/encryption.js'
import { defineTableQueries, pickByIndex } from '../operation.js'
import {
  BAG,
  buildOrderedQuery,
  buildUnorderedQuery,
  type ClientQuery,
  type ClientQueryMaker,
  formatVisibleAtSnapshot,
} from '../read.js'
import { buildFileStatsQuery } from './compaction.js'

function formatScanSelectList(catalog: Catalog): string {
  return `data.data_file_id, ${formatFileSelectList(catalog, 'data')}, data.row_id_start, data.begin_snapshot, \
data.partial_max, data.mapping_id, ${formatFileSelectList(catalog, 'del')}, del.format AS del_format`
}

function formatDeletePlanSelectList(catalog: Catalog): string {
  return `data.data_file_id, del.delete_file_id, data.record_count, ${formatFileSelectList(catalog, 'data')}, \
data.row_id_start, data.mapping_id, ${formatFileSelectList(catalog, 'del')}, del.format AS del_format, del.begin_snapshot`
}

function buildDeleteFileJoin(tableId: number, version: number): string {
  return `LEFT JOIN (
    SELECT *
    FROM {M}.ducklake_delete_file
    WHERE table_id=${tableId}  AND ${formatVisibleAtSnapshot(version)}
    ) del`
}

/** Derives a second number from `value`, so that two choices are independent. */
function deriveIndependentChoice(value: number, base: number): number {
  return Math.floor(value / base)
}

/** The inputs of a file query. `value` selects the query's form and its filter column. */
interface FileQueryInputs {
  readonly catalog: Catalog
  readonly tableId: number
  readonly value: number
}

/** The files that a scan reads. In most queries the statistics of a column exclude some of them. */
export const scanFiles = defineTableQueries((wanted) => [
  deriveIndependentChoice(wanted.value, 12) % 2 === 1
    ? buildDeletePlanningQuery(wanted)
    : buildFileScanQuery(wanted),
])

/** The queries before DELETE and UPDATE: the files to change, then the files to scan. */
export function deletePlanning(
  catalog: Catalog,
  tableId: number,
  value: number,
): readonly ClientQuery[] {
  const wanted = { catalog, tableId, value }
  return [buildDeletePlanningQuery(wanted), buildFileScanQuery(wanted)]
}

function buildFileScanQuery(wanted: FileQueryInputs): ClientQuery {
  return buildFileListQuery(
    wanted,
    formatScanSelectList(wanted.catalog),
    'ON del.data_file_id = data.data_file_id',
  )
}

function buildDeletePlanningQuery(wanted: FileQueryInputs): ClientQuery {
  const { features = [], ...read } = buildFileListQuery(
    wanted,
    formatDeletePlanSelectList(wanted.catalog),
    'USING (data_file_id)',
  )
  return { ...read, features: [...features, 'plan-delete'] }
}

function buildFileListQuery(
  { catalog, tableId, value }: FileQueryInputs,
  columns: string,
  on: string,
): ClientQuery {
  const version = catalog.snapshotId
  const scalar = pickByIndex(
    listTopLevelScalarColumns(catalog, tableId),
    deriveIndependentChoice(value, 4),
  )
  const prune = value % 4 === 0 || !scalar ? undefined : buildStatsPruning(scalar, tableId, value)
  const where = `WHERE data.table_id=${tableId} AND ${formatVisibleAtSnapshot(version, 'data.')}`
  const keyed =
    prune && deriveIndependentChoice(value, 4) % 3 === 0
      ? buildPartitionFilter(catalog, { tableId, value })
      : undefined
  const sql = `${prune?.cte ?? ''}
SELECT ${columns}
FROM {M}.ducklake_data_file data

${buildDeleteFileJoin(tableId, version)} ${on}
${where}${prune?.condition ?? ''}${keyed ?? ''}
`
  const pruned = keyed ? ['scan-files-pruned', 'prune-by-partition'] : ['scan-files-pruned']
  return { sql, compare: BAG, features: prune ? pruned : ['scan-files'] }
}

/** A common table expression with the statistics of one column, and the condition that uses it. */
function buildStatsPruning({ row, type }: ScalarColumn, tableId: number, value: number) {
  const column = Number(row.column_id)
  const text = type.statistic(value)
  const condition = buildMinMaxPredicate(
    type.ddl,
    type.numeric ? text : quoteString(text),
    deriveIndependentChoice(value, 24),
  )
  const columns = ['value_count', ...condition.columns]
  const nulls = condition.columns.map((name) => `${name} IS NULL`).join(' OR ')
  const stats = `SELECT data_file_id FROM col_${column}_stats`
  return {
    cte: `
WITH col_${column}_stats AS MATERIALIZED (
SELECT data_file_id, ${columns.join(', ')}
FROM {M}.ducklake_file_column_stats
WHERE column_id = ${column} AND table_id = ${tableId}
)`,
    condition: ` AND (data.data_file_id NOT IN (${stats}) OR data.data_file_id IN (${stats} \
WHERE (value_count IS NULL OR value_count > 0) AND (${nulls} OR (${condition.sql}))))`,
  }
}

function buildPartitionFilter(
  catalog: Catalog,
  { tableId, value }: Pick<FileQueryInputs, 'tableId' | 'value'>,
): string | undefined {
  const partition = findLivePartitioning(catalog, tableId)
  if (!partition) return undefined
  return ` AND data.data_file_id IN (SELECT data_file_id FROM {M}.ducklake_file_partition_value \
WHERE table_id = ${tableId} AND partition_key_index = 0 AND partition_value IN (${deriveIndependentChoice(value, 12) % 2 === 0 ? "'1', '3'" : "'3'"}))`
}

function buildMinMaxPredicate(ddl: string, constant: string, value: number) {
  const [min, max] = [`TRY_CAST(min_value AS ${ddl})`, `TRY_CAST(max_value AS ${ddl})`]
  const between = `${constant} BETWEEN ${min} AND ${max}`
  const forms = [
    { columns: ['max_value', 'min_value'], sql: between },
    {
      columns: ['max_value', 'min_value'],
      sql: `(${between}) OR (${between}) OR (${between})`,
    },
    { columns: ['max_value'], sql: `${max} > ${constant}` },
    { columns: ['max_value'], sql: `${max} >= ${constant}` },
    { columns: ['min_value'], sql: `${min} < ${constant}` },
    {
      columns: ['min_value', 'max_value'],
      sql: `(${max} >= ${constant}) AND (${min} <= ${constant})`,
    },
    { columns: ['contains_nan', 'max_value'], sql: `${max} > ${constant} OR contains_nan` },
    { columns: ['null_count'], sql: 'null_count > 0' },
  ] as const
  return pickByIndex(forms, value) ?? forms[0]
}

/** Top-N: the files in descending order of a column's maximum. Files with equal statistics are tied. */
export const topFiles = defineTableQueries(({ catalog, tableId, value }) => {
  const scalar = pickByIndex(listTopLevelScalarColumns(catalog, tableId), value)
  if (!scalar) return []
  const sql = `
SELECT ${formatScanSelectList(catalog)}, stats_0.min_value, stats_0.max_value
FROM {M}.ducklake_data_file data
LEFT JOIN {M}.ducklake_file_column_stats stats_0 ON stats_0.data_file_id = data.data_file_id \
AND stats_0.table_id = data.table_id AND stats_0.column_id = ${Number(scalar.row.column_id)}
${buildDeleteFileJoin(tableId, catalog.snapshotId)} ON del.data_file_id = data.data_file_id
WHERE data.table_id=${tableId} AND ${formatVisibleAtSnapshot(catalog.snapshotId, 'data.')}
ORDER BY TRY_CAST(stats_0.max_value AS ${scalar.type.ddl}) DESC NULLS LAST`
  return [buildUnorderedQuery(sql, 'top-n-files')]
})

/** ducklake_table_insertions: the files that a range of snapshots has added. */
export const insertedFiles: ClientQueryMaker = (catalog, { target, value }) => {
  const table = pickByIndex(getMetadataRows(catalog, 'ducklake_table'), target)
  if (!table) return []
  const from = value % (catalog.snapshotId + 1)
  const nulls = [
    ...['VARCHAR) path', 'BOOLEAN) path_is_relative', 'BIGINT) file_size_bytes'],
    ...['BIGINT) footer_size', 'VARCHAR) encryption_key', 'VARCHAR) format'],
  ].map((column) => `CAST(NULL AS ${column}`)
  const sql = `
SELECT ${formatScanSelectList(catalog).replace('data.data_file_id, ', '')}
FROM {M}.ducklake_data_file data, (
	SELECT ${nulls.join(', ')}
) del
WHERE data.table_id=${Number(table.table_id)} AND data.begin_snapshot <= ${catalog.snapshotId} AND (
	(data.begin_snapshot >= ${from}) OR (data.partial_max IS NOT NULL AND data.partial_max >= ${from})
)`
  return [buildUnorderedQuery(sql, 'table-insertions')]
}

/** ducklake_table_info: aggregates over the files of every table, by LATERAL joins. */
export const tableInfo: ClientQueryMaker = (catalog) => {
  const version = catalog.snapshotId
  const lateral = (file: string, name: string) => `LATERAL (
	SELECT COUNT(*) file_count, SUM(file_size_bytes) total_file_size
	FROM {M}.ducklake_${file} df
	WHERE df.table_id = tbl.table_id AND ${formatVisibleAtSnapshot(version)}
) ${name}`
  const sql = `
SELECT schema_id, table_id, table_name, table_uuid, \
data_file_info.file_count AS data_file_count, data_file_info.total_file_size AS data_total_size, \
delete_file_info.file_count AS delete_file_count, delete_file_info.total_file_size AS delete_total_size
FROM {M}.ducklake_table tbl, ${lateral('data_file', 'data_file_info')}, \
${lateral('delete_file', 'delete_file_info')}
WHERE ${formatVisibleAtSnapshot(version)}
`
  return [buildUnorderedQuery(sql, 'table-info')]
}

/** The paths of the schema and the table, to which the paths of files are relative. */
export const paths = defineTableQueries(({ table }) => {
  const sql = `
SELECT
	s.path AS s_path,
	s.path_is_relative AS s_path_is_relative,
	t.path AS t_path,
	t.path_is_relative AS t_path_is_relative
FROM {M}.ducklake_schema s
JOIN {M}.ducklake_table t USING (schema_id)
WHERE table_id = ${Number(table.table_id)};`
  const schemaPath = `
SELECT path, path_is_relative
FROM {M}.ducklake_schema
WHERE schema_id = ${Number(table.schema_id)};`
  return [buildUnorderedQuery(sql, 'paths'), buildUnorderedQuery(schemaPath, 'paths')]
})

export const fileStats = defineTableQueries(({ catalog, tableId }) => [
  buildFileStatsQuery(catalog, tableId),
])

/** The queries of SET NOT NULL and of ADD COLUMN, which needs the largest column id. */
export const columnChecks = defineTableQueries(({ catalog, table, tableId, value }) => {
  const scalar = pickByIndex(listTopLevelScalarColumns(catalog, tableId), value)
  if (!scalar) return []
  const notNull = `
SELECT TRUE AS ge_true
FROM {M}.ducklake_table t
INNER JOIN {M}.ducklake_column c ON c.table_id = t.table_id
WHERE c.column_name = ${quoteString(String(scalar.row.column_name))} \
AND t.table_name = ${quoteString(String(table.table_name))} \
AND c.begin_snapshot = t.begin_snapshot AND c.end_snapshot IS NULL`
  const largest = `
SELECT MAX(column_id) AS ge_max
FROM {M}.ducklake_column
WHERE table_id=${tableId}`
  return [
    buildOrderedQuery(largest, 'column-checks'),
    buildUnorderedQuery(notNull, 'column-checks'),
  ]
})
