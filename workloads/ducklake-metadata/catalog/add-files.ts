import {
  type Catalog,
  filterRowsByIds,
  getMetadataRows,
  listLiveRowsForTable,
  type MetadataRow,
} from './catalog.js'
import { computeMinMaxBounds } from './column-types.js'
import { filterScalarColumns, type ScalarColumn } from './columns.js'
import { addMetadataInserts, type Draft } from './draft.js'
import { deriveEncryptionKey } from './encryption.js'
import { mergeTableStats } from './table-stats.js'
import { buildDeterministicUuid } from './value.js'

const RECORDS_MAX = 100
const BYTES_PER_RECORD = 11

export function addFiles(
  draft: Draft,
  added: {
    readonly tableId: number
    readonly columns: readonly MetadataRow[]
    readonly value: number
    readonly fileCount: number
    /** Column overrides (path and mapping) for files that the client did not write itself. */
    readonly external?: MetadataRow
  },
): void {
  const { tableId, columns, value } = added
  const scalars = filterScalarColumns(columns)
  const recordCount = 1 + (value % RECORDS_MAX)
  const firstRowId = getNextRowId(draft.base, tableId)
  const partition = findLivePartitioning(draft.base, tableId)
  const dataFiles = Array.from(
    { length: added.fileCount },
    (_, i): MetadataRow => ({
      ...allocateDataFile(draft, { tableId, recordCount }),
      row_id_start: firstRowId + i * recordCount,
      partition_id: partition?.id ?? null,
      ...added.external,
    }),
  )
  const stats = dataFiles.flatMap((file, i) =>
    scalars.map((column) => buildFileColumnStatsRow(file, column, value + i)),
  )
  mergeTableStats(draft, { tableId, scalars, dataFiles, stats })
  addMetadataInserts(draft, 'data', {
    ducklake_data_file: dataFiles,
    ducklake_file_column_stats: stats,
    ducklake_file_partition_value: dataFiles.flatMap((file) =>
      (partition?.keys ?? []).map((key) => ({
        data_file_id: Number(file.data_file_id),
        table_id: tableId,
        partition_key_index: Number(key.partition_key_index),
        partition_value: String(value % 4),
      })),
    ),
    ducklake_file_variant_stats: dataFiles.flatMap((file) =>
      columns.flatMap((row) => buildVariantStatsRows(file, row)),
    ),
  })
  draft.changes.push({ kind: 'inserted_into_table', id: tableId })
}

export function getNextRowId(catalog: Catalog, tableId: number): number {
  const stats = getMetadataRows(catalog, 'ducklake_table_stats').find(
    (row) => row.table_id === tableId,
  )
  return stats ? Number(stats.next_row_id) : 0
}

/** A new Parquet file that the client writes, with the next file id. Its rows have no row ids yet. */
export function allocateDataFile(
  draft: Draft,
  file: { readonly tableId: number; readonly recordCount: number },
): MetadataRow {
  const id = draft.nextFileId++
  const position = id - draft.base.nextFileId + 1
  return {
    data_file_id: id,
    table_id: file.tableId,
    path: `ducklake-${buildDeterministicUuid(draft.operation, position)}.parquet`,
    path_is_relative: true,
    file_format: 'parquet',
    record_count: file.recordCount,
    file_size_bytes: 300 + file.recordCount * BYTES_PER_RECORD,
    footer_size: 225,
    encryption_key: deriveEncryptionKey(draft.base, id),
  }
}

/** The current partitioning of a table and its keys. Undefined if it has none, or if it was reset. */
export function findLivePartitioning(catalog: Catalog, tableId: number) {
  const info = listLiveRowsForTable(catalog, 'ducklake_partition_info', tableId)[0]
  if (!info) return undefined
  const id = Number(info.partition_id)
  const keys = filterRowsByIds(
    getMetadataRows(catalog, 'ducklake_partition_column'),
    'partition_id',
    [id],
  )
  return keys.length > 0 ? { id, keys } : undefined
}

/**
 * Builds a file's statistics for one column. One file in eight has only NULLs in nullable columns,
 * and one in eight has a NaN in floating-point columns.
 */
function buildFileColumnStatsRow(
  file: MetadataRow,
  column: ScalarColumn,
  value: number,
): MetadataRow {
  const records = Number(file.record_count)
  const { type } = column
  const onlyNulls = column.row.nulls_allowed === true && value % 8 === 5
  const nan = type.hasNan && value % 8 === 3
  const known = !(onlyNulls || nan || type.uncounted)
  return {
    data_file_id: Number(file.data_file_id),
    table_id: Number(file.table_id),
    column_id: Number(column.row.column_id),
    column_size_bytes: type.uncounted ? 0 : 27 + records,
    value_count: onlyNulls || type.uncounted ? 0 : records,
    null_count: onlyNulls && !type.uncounted ? records : 0,
    ...(known && computeMinMaxBounds(type, value, value + records)),
    contains_nan: type.hasNan ? nan : null,
  }
}

function buildVariantStatsRows(file: MetadataRow, column: MetadataRow): readonly MetadataRow[] {
  if (column.column_type !== 'variant') return []
  const records = Number(file.record_count)
  const fields = [
    { variant_path: '"id"', shredded_type: 'int64', min_value: '1', max_value: String(records) },
    { variant_path: '"name"', shredded_type: 'varchar', min_value: 'a', max_value: "z'" },
  ]
  return fields.map((field) => ({
    ...field,
    data_file_id: Number(file.data_file_id),
    table_id: Number(file.table_id),
    column_id: Number(column.column_id),
    column_size_bytes: 31 + records,
    value_count: records,
    null_count: 0,
  }))
}
