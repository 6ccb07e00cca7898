import { allocateDataFile } from '../catalog/add-files.js'
import {
  buildDeleteByIds,
  type Catalog,
  filterRowsByIds,
  getMetadataRows,
  listLiveRows,
  listLiveRowsForTable,
  type MetadataRow,
  pluckNumbers,
} from '../catalog/catalog.js'
import { findLakeType, mergeMinMaxBounds } from '../catalog/column-types.js'
import { addMetadataInserts, type Draft } from '../catalog/draft.js'
import { buildScheduledDeletionRow, type OperationMaker, requireLive } from '../operation.js'
import type { ClientQuery } from '../read.js'
import { buildCompactionQueries, buildNameMappingsQuery } from '../reads/compaction.js'
import { buildTableStatsQuery } from '../reads/table-reads.js'
import { listInlinedDeletesForFile } from './delete-files.js'

/** Tables whose rows are deleted with a merged data file. */
const DEPENDENT_TABLES = [
  'ducklake_data_file',
  'ducklake_file_column_stats',
  'ducklake_delete_file',
  'ducklake_file_partition_value',
  'ducklake_file_variant_stats',
]

/**
 * Merges small data files. The new file keeps the first file's `begin_snapshot`, and its
 * `partial_max` is the newest snapshot of its rows.
 */
export const mergeFiles: OperationMaker = (catalog) => {
  const tables = pluckNumbers(listLiveRows(catalog, 'ducklake_table'), 'table_id')
  const groups = tables.flatMap((id) => groupMergeableFiles(catalog, id))
  if (groups.length === 0) return undefined
  const merged = tables.filter((id) => groups.some(([file]) => file?.table_id === id))
  const isAdjacent = groups.every((group) => findConsecutiveRowIdStart(group) !== null)
  const sources = pluckNumbers(groups.flat(), 'data_file_id')
  return {
    features: ['merge-files', isAdjacent ? 'merge-adjacent' : 'merge-apart'],
    applies: (newer) =>
      merged.every((id) => requireLive('table', id)(newer)) &&
      sources.every((id) => requireLive('data_file', id)(newer)),
    prelude: (read) => buildMergePrelude(read, tables, merged),
    write: (draft) => writeMerge(draft, groups),
  }
}

function buildMergePrelude(
  catalog: Catalog,
  tables: readonly number[],
  merged: readonly number[],
): readonly ClientQuery[] {
  const candidates = tables.flatMap((id) => buildCompactionQueries(catalog, id, 'merge'))
  const mapped = merged
    .flatMap((id) => listLiveRowsForTable(catalog, 'ducklake_data_file', id))
    .filter((row) => row.mapping_id !== null)
  const needed =
    mapped.length > 0
      ? [buildNameMappingsQuery(Math.min(...pluckNumbers(mapped, 'mapping_id')))]
      : []
  return [...candidates, ...merged.map((id) => buildTableStatsQuery(catalog, id)), ...needed]
}

/** Groups of at least two files that can be merged, in the order in which their rows were inserted. */
function groupMergeableFiles(
  catalog: Catalog,
  tableId: number,
): readonly (readonly MetadataRow[])[] {
  const touched = new Set(
    getMetadataRows(catalog, 'ducklake_delete_file').map((row) => row.data_file_id),
  )
  const ordered = listLiveRowsForTable(catalog, 'ducklake_data_file', tableId)
    .filter((file) => !touched.has(file.data_file_id))
    .filter((file) => listInlinedDeletesForFile(catalog, file).length === 0)
    .sort((a, b) => orderOf(a) - orderOf(b))
  const groups = new Map<string, MetadataRow[]>()
  for (const file of ordered) {
    const key = groupKey(catalog, file)
    groups.getOrInsert(key, []).push(file)
  }
  return [...groups.values()].filter((group) => group.length > 1)
}

const ROWS_PER_SNAPSHOT_MAX = 1_000_000

function orderOf(file: MetadataRow): number {
  return Number(file.begin_snapshot) * ROWS_PER_SNAPSHOT_MAX + Number(file.row_id_start)
}

function groupKey(catalog: Catalog, file: MetadataRow): string {
  const values = copyPartitionValues(catalog, file, file).map((row) => row.partition_value)
  return [findFileSchemaVersion(catalog, file), file.partition_id, ...values].join('/')
}

function findFileSchemaVersion(catalog: Catalog, file: MetadataRow): number {
  const versions = getMetadataRows(catalog, 'ducklake_schema_versions').filter(
    (row) =>
      row.table_id === file.table_id && Number(row.begin_snapshot) <= Number(file.begin_snapshot),
  )
  return Math.max(-1, ...pluckNumbers(versions, 'schema_version'))
}

function writeMerge(draft: Draft, groups: readonly (readonly MetadataRow[])[]): void {
  const { base } = draft
  const [key, sources] = ['data_file_id', groups.flat()]
  for (const table of DEPENDENT_TABLES) {
    const gone = buildDeleteByIds(base, table, [key, pluckNumbers(sources, key)])
    draft.statements.push({ section: 'compactionDeletes', ...gone })
  }
  const scheduled = sources.map((row) => buildScheduledDeletionRow(base, row, key))
  addMetadataInserts(draft, 'compactionDeletes', {
    ducklake_files_scheduled_for_deletion: scheduled,
  })
  const made = groups.map((group) => ({ group, file: buildMergedFileRow(draft, group) }))
  addMetadataInserts(draft, 'data', {
    ducklake_data_file: made.map(({ file }) => file),
    ducklake_file_column_stats: made.flatMap(({ file, group }) =>
      buildMergedFileStats(base, file, group),
    ),
    ducklake_file_partition_value: made.flatMap(({ file, group }) =>
      copyPartitionValues(base, file, group[0] ?? file),
    ),
  })
  for (const id of new Set(pluckNumbers(sources, 'table_id')))
    draft.changes.push({ kind: 'merge_adjacent', id })
}

function buildMergedFileRow(draft: Draft, group: readonly MetadataRow[]): MetadataRow {
  const first = group[0] ?? {}
  const recordCount = pluckNumbers(group, 'record_count').reduce((sum, count) => sum + count, 0)
  const reaches = group.map((row) => Number(row.partial_max ?? row.begin_snapshot))
  return {
    ...allocateDataFile(draft, { tableId: Number(first.table_id), recordCount }),
    begin_snapshot: Number(first.begin_snapshot),
    row_id_start: findConsecutiveRowIdStart(group),
    partition_id: first.partition_id ?? null,
    partial_max: Math.max(...reaches),
  }
}

/** The first row id, if all row ids of the group are consecutive. Otherwise null, because the file itself stores them. */
function findConsecutiveRowIdStart(group: readonly MetadataRow[]): number | null {
  const start = group[0]?.row_id_start
  let next = start
  for (const file of group) {
    if (file.row_id_start === null || file.row_id_start !== next) return null
    next = Number(next) + Number(file.record_count)
  }
  return Number(start)
}

export function copyPartitionValues(
  catalog: Catalog,
  file: MetadataRow,
  old: MetadataRow,
): readonly MetadataRow[] {
  const rows = getMetadataRows(catalog, 'ducklake_file_partition_value')
  return filterRowsByIds(rows, 'data_file_id', [old.data_file_id]).map((row) => ({
    ...row,
    data_file_id: Number(file.data_file_id),
  }))
}

/** The statistics of the merged file. A column without statistics in one of the files gets none. */
export function buildMergedFileStats(
  catalog: Catalog,
  file: MetadataRow,
  group: readonly MetadataRow[],
): readonly MetadataRow[] {
  const ids = group.map((row) => row.data_file_id)
  const stats = filterRowsByIds(
    getMetadataRows(catalog, 'ducklake_file_column_stats'),
    'data_file_id',
    ids,
  )
  return [...new Set(pluckNumbers(stats, 'column_id'))].flatMap((column) => {
    const rows = stats.filter((row) => row.column_id === column)
    return rows.length < group.length ? [] : [mergeColumnStatsRows(catalog, file, rows)]
  })
}

function mergeColumnStatsRows(
  catalog: Catalog,
  file: MetadataRow,
  rows: readonly MetadataRow[],
): MetadataRow {
  const first = rows[0] ?? {}
  const sum = (name: string) => rows.reduce((total, row) => total + Number(row[name]), 0)
  const column = getMetadataRows(catalog, 'ducklake_column').findLast(
    (row) => row.table_id === first.table_id && row.column_id === first.column_id,
  )
  const type = findLakeType(String(column?.column_type))
  return {
    data_file_id: Number(file.data_file_id),
    table_id: Number(file.table_id),
    column_id: Number(first.column_id),
    column_size_bytes: sum('column_size_bytes'),
    value_count: sum('value_count'),
    null_count: sum('null_count'),
    ...(type && mergeMinMaxBounds(type, rows)),
    contains_nan:
      first.contains_nan === null ? null : rows.some((row) => row.contains_nan === true),
  }
}
