import {
  type Catalog,
  listLiveRowsForTable,
  type MetadataRow,
  pluckNumbers,
} from '../catalog/catalog.js'
import { formatFileSelectList } from '../catalog/encryption.js'
import {
  getInlinedDeleteTableName,
  getSystemColumnNames,
  hasInlinedDeletes,
} from '../catalog/inlining.js'
import {
  buildOrderedQuery,
  buildUnorderedQuery,
  type ClientQuery,
  formatVisibleAtSnapshot,
} from '../read.js'
import { formatNumberedAliases, listColumnNamesAtVersion } from './inlined.js'
import { probeInlinedDeletes } from './table-reads.js'

/** Which files a compaction needs: small ones to merge, or ones with deleted rows to rewrite. */
type Compaction = 'merge' | 'rewrite'

const SMALL_BYTES = [536_870_912, 10_000_000] as const

const FEATURE = 'compaction-candidates'

/**
 * Queries the files to compact, in insertion order. Row ids break ties between files from the same
 * commit.
 */
export function buildCompactionQueries(
  catalog: Catalog,
  tableId: number,
  compaction: Compaction,
): readonly ClientQuery[] {
  const candidates = buildOrderedQuery(
    buildCompactionCandidatesSql(catalog, tableId, compaction),
    FEATURE,
  )
  const files = pluckNumbers(
    listLiveRowsForTable(catalog, 'ducklake_data_file', tableId),
    'data_file_id',
  )
  if (files.length === 0) return [candidates]
  if (compaction === 'rewrite' || !hasInlinedDeletes(catalog, tableId))
    return [candidates, probeInlinedDeletes(catalog, tableId)]
  const deleted = `SELECT DISTINCT file_id FROM {M}.${getInlinedDeleteTableName(tableId)} \
WHERE file_id IN (${files}) AND begin_snapshot <= ${catalog.snapshotId}`
  return [candidates, buildUnorderedQuery(deleted, FEATURE)]
}

function buildCompactionCandidatesSql(
  catalog: Catalog,
  tableId: number,
  compaction: Compaction,
): string {
  const small = SMALL_BYTES[tableId % SMALL_BYTES.length]
  const wanted =
    compaction === 'merge'
      ? `data.file_size_bytes < ${small} AND data.end_snapshot IS NULL`
      : 'data.end_snapshot is null'
  return `
WITH snapshot_ranges AS (
  SELECT
    begin_snapshot,
    COALESCE(
      LEAD(begin_snapshot) OVER (ORDER BY begin_snapshot),
      9223372036854775807
    ) AS end_snapshot,
	schema_version
	FROM {M}.ducklake_schema_versions
	WHERE table_id=${tableId}
	ORDER BY begin_snapshot
)
SELECT data.data_file_id, data.record_count, data.row_id_start, data.begin_snapshot, data.end_snapshot, \
data.mapping_id, sr.schema_version , data.partial_max, data.partition_id, partition_info.keys, \
${formatFileSelectList(catalog, 'data')}, del.data_file_id AS del_data_file_id,del.delete_file_id AS del_delete_file_id, \
del.delete_count, del.begin_snapshot AS del_begin_snapshot, del.end_snapshot AS del_end_snapshot, \
del.partial_max AS del_partial_max, ${formatFileSelectList(catalog, 'del')}, del.format AS del_format
FROM {M}.ducklake_data_file data
LEFT JOIN snapshot_ranges sr
  ON data.begin_snapshot >= sr.begin_snapshot AND data.begin_snapshot < sr.end_snapshot
LEFT JOIN (
	SELECT *
    FROM {M}.ducklake_delete_file
    WHERE table_id=${tableId}
) del USING (data_file_id)
LEFT JOIN (
   SELECT data_file_id, ARRAY_AGG(partition_value ORDER BY partition_key_index) keys
   FROM {M}.ducklake_file_partition_value
   GROUP BY data_file_id
) partition_info USING (data_file_id)
WHERE data.table_id=${tableId}  AND ${wanted}
ORDER BY data.begin_snapshot, data.row_id_start, data.data_file_id, del.begin_snapshot`
}

const STATS = 'column_id value_count null_count min_value max_value contains_nan extra_stats'

export function buildFileStatsQuery(catalog: Catalog, tableId: number): ClientQuery {
  const columns = STATS.split(' ').map((name) => `stats.${name}`)
  return buildUnorderedQuery(
    `
SELECT data.data_file_id, data.record_count, data.file_size_bytes, ${columns.join(', ')}
FROM {M}.ducklake_data_file data
LEFT JOIN {M}.ducklake_file_column_stats stats ON stats.data_file_id = data.data_file_id
WHERE data.table_id = ${tableId} AND ${formatVisibleAtSnapshot(catalog.snapshotId, 'data.')}
ORDER BY data.data_file_id
`,
    'file-stats',
  )
}

export function buildNameMappingsQuery(from?: number): ClientQuery {
  const where = from === undefined ? '' : `WHERE mapping_id >= ${from}\n`
  const sql = `
SELECT mapping_id, table_id, type, column_id, source_name, target_field_id, parent_column, is_partition
FROM {M}.ducklake_column_mapping
JOIN {M}.ducklake_name_mapping USING (mapping_id)
${where}ORDER BY mapping_id, parent_column NULLS FIRST`
  return buildUnorderedQuery(sql, 'name-mappings')
}

/** All rows of an inlined table that a flush writes, deleted ones included. */
export function buildFlushScanQuery(catalog: Catalog, made: MetadataRow): ClientQuery {
  const { rowId, begin } = getSystemColumnNames(catalog.spec)
  const names = listColumnNamesAtVersion(
    catalog,
    Number(made.table_id),
    Number(made.schema_version),
  )
  const sql = `
SELECT ${formatNumberedAliases([...names, rowId, begin])}
FROM {M}.${String(made.table_name)} inlined_data
WHERE ${catalog.snapshotId} >= ${begin}
ORDER BY ${rowId}, ${begin};`
  return buildOrderedQuery(sql)
}

export function buildDeletedPositionsQuery(
  catalog: Catalog,
  made: MetadataRow,
  rowCount: number,
): ClientQuery {
  const { rowId, begin, end } = getSystemColumnNames(catalog.spec)
  const sql = `
WITH all_rows AS (
	SELECT ${end}, ROW_NUMBER() OVER (ORDER BY ${rowId} ASC NULLS LAST, ${begin} ASC NULLS LAST) - 1 AS output_position
	FROM {M}.${String(made.table_name)}
	WHERE ${catalog.snapshotId} >= ${begin}
)
SELECT ${end}, output_position
FROM all_rows
WHERE ${end} IS NOT NULL
AND output_position >= 0 AND output_position < ${rowCount};`
  return buildUnorderedQuery(sql)
}

export function buildInlinedFileDeletesQuery(catalog: Catalog, tableId: number): ClientQuery {
  const old = ['delete_file_id']
  const renamed = ['path', 'path_is_relative', 'begin_snapshot', 'encryption_key', 'format'].map(
    (column) => `${column} as del_${column}`,
  )
  const sql = `
SELECT del.file_id, data.path, data.path_is_relative, del.row_id, del.begin_snapshot,
       ${[...old, ...renamed].map((column) => `existing_del.${column}`).join(', ')}
FROM {M}.${getInlinedDeleteTableName(tableId)} del
JOIN {M}.ducklake_data_file data ON del.file_id = data.data_file_id
LEFT JOIN (
    SELECT * FROM {M}.ducklake_delete_file
    WHERE table_id = ${tableId} AND ${formatVisibleAtSnapshot(catalog.snapshotId)}
) existing_del ON del.file_id = existing_del.data_file_id`
  return buildUnorderedQuery(sql)
}
