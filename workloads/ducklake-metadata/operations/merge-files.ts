import { newDataFile } from '../catalog/add-files.js'
import {
  type Catalog,
  deletion,
  idsIn,
  liveOf,
  liveRows,
  type MetadataRow,
  rowsOf,
  withIds,
} from '../catalog/catalog.js'
import { commonBounds, lakeType } from '../catalog/column-types.js'
import { type Draft, insert } from '../catalog/draft.js'
import { type OperationMaker, requireLive, scheduledRow } from '../operation.js'
import type { ClientQuery } from '../read.js'
import { compactionCandidates, nameMappings } from '../reads/compaction.js'
import { tableStats } from '../reads/table-reads.js'
import { inlinedDeletesOf } from './delete-files.js'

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
  const tables = idsIn(liveRows(catalog, 'ducklake_table'), 'table_id')
  const groups = tables.flatMap((id) => groupsOf(catalog, id))
  if (groups.length === 0) return undefined
  const merged = tables.filter((id) => groups.some(([file]) => file?.table_id === id))
  const isAdjacent = groups.every((group) => rowIdOf(group) !== null)
  const sources = idsIn(groups.flat(), 'data_file_id')
  return {
    features: ['merge-files', isAdjacent ? 'merge-adjacent' : 'merge-apart'],
    applies: (newer) =>
      merged.every((id) => requireLive('table', id)(newer)) &&
      sources.every((id) => requireLive('data_file', id)(newer)),
    prelude: (read) => preludeOf(read, tables, merged),
    write: (draft) => writeMerge(draft, groups),
  }
}

function preludeOf(
  catalog: Catalog,
  tables: readonly number[],
  merged: readonly number[],
): readonly ClientQuery[] {
  const candidates = tables.flatMap((id) => compactionCandidates(catalog, id, 'merge'))
  const mapped = merged
    .flatMap((id) => liveOf(catalog, 'ducklake_data_file', id))
    .filter((row) => row.mapping_id !== null)
  const needed = mapped.length > 0 ? [nameMappings(Math.min(...idsIn(mapped, 'mapping_id')))] : []
  return [...candidates, ...merged.map((id) => tableStats(catalog, id)), ...needed]
}

/** Groups of at least two files that can be merged, in the order in which their rows were inserted. */
function groupsOf(catalog: Catalog, tableId: number): readonly (readonly MetadataRow[])[] {
  const touched = new Set(rowsOf(catalog, 'ducklake_delete_file').map((row) => row.data_file_id))
  const ordered = liveOf(catalog, 'ducklake_data_file', tableId)
    .filter((file) => !touched.has(file.data_file_id))
    .filter((file) => inlinedDeletesOf(catalog, file).length === 0)
    .sort((a, b) => orderOf(a) - orderOf(b))
  const groups = new Map<string, MetadataRow[]>()
  for (const file of ordered) {
    const key = groupKey(catalog, file)
    groups.set(key, [...(groups.get(key) ?? []), file])
  }
  return [...groups.values()].filter((group) => group.length > 1)
}

const ROWS_PER_SNAPSHOT_MAX = 1_000_000

function orderOf(file: MetadataRow): number {
  return Number(file.begin_snapshot) * ROWS_PER_SNAPSHOT_MAX + Number(file.row_id_start)
}

function groupKey(catalog: Catalog, file: MetadataRow): string {
  const values = partitionValues(catalog, file, file).map((row) => row.partition_value)
  return [schemaVersionOf(catalog, file), file.partition_id, ...values].join('/')
}

function schemaVersionOf(catalog: Catalog, file: MetadataRow): number {
  const versions = rowsOf(catalog, 'ducklake_schema_versions').filter(
    (row) =>
      row.table_id === file.table_id && Number(row.begin_snapshot) <= Number(file.begin_snapshot),
  )
  return Math.max(-1, ...idsIn(versions, 'schema_version'))
}

function writeMerge(draft: Draft, groups: readonly (readonly MetadataRow[])[]): void {
  const { base } = draft
  const [key, sources] = ['data_file_id', groups.flat()]
  for (const table of DEPENDENT_TABLES) {
    const gone = deletion(base, table, [key, idsIn(sources, key)])
    draft.statements.push({ section: 'compactionDeletes', ...gone })
  }
  const scheduled = sources.map((row) => scheduledRow(base, row, key))
  insert(draft, 'compactionDeletes', { ducklake_files_scheduled_for_deletion: scheduled })
  const made = groups.map((group) => ({ group, file: mergedFile(draft, group) }))
  insert(draft, 'data', {
    ducklake_data_file: made.map(({ file }) => file),
    ducklake_file_column_stats: made.flatMap(({ file, group }) => mergedStats(base, file, group)),
    ducklake_file_partition_value: made.flatMap(({ file, group }) =>
      partitionValues(base, file, group[0] ?? file),
    ),
  })
  for (const id of new Set(idsIn(sources, 'table_id')))
    draft.changes.push({ kind: 'merge_adjacent', id })
}

function mergedFile(draft: Draft, group: readonly MetadataRow[]): MetadataRow {
  const first = group[0] ?? {}
  const recordCount = idsIn(group, 'record_count').reduce((sum, count) => sum + count, 0)
  const reaches = group.map((row) => Number(row.partial_max ?? row.begin_snapshot))
  return {
    ...newDataFile(draft, { tableId: Number(first.table_id), recordCount }),
    begin_snapshot: Number(first.begin_snapshot),
    row_id_start: rowIdOf(group),
    partition_id: first.partition_id ?? null,
    partial_max: Math.max(...reaches),
  }
}

/** The first row id, if all row ids of the group are consecutive. Otherwise null, because the file itself stores them. */
function rowIdOf(group: readonly MetadataRow[]): number | null {
  const start = group[0]?.row_id_start
  let next = start
  for (const file of group) {
    if (file.row_id_start === null || file.row_id_start !== next) return null
    next = Number(next) + Number(file.record_count)
  }
  return Number(start)
}

export function partitionValues(
  catalog: Catalog,
  file: MetadataRow,
  old: MetadataRow,
): readonly MetadataRow[] {
  const rows = rowsOf(catalog, 'ducklake_file_partition_value')
  return withIds(rows, 'data_file_id', [old.data_file_id]).map((row) => ({
    ...row,
    data_file_id: Number(file.data_file_id),
  }))
}

/** The statistics of the merged file. A column without statistics in one of the files gets none. */
export function mergedStats(
  catalog: Catalog,
  file: MetadataRow,
  group: readonly MetadataRow[],
): readonly MetadataRow[] {
  const ids = group.map((row) => row.data_file_id)
  const stats = withIds(rowsOf(catalog, 'ducklake_file_column_stats'), 'data_file_id', ids)
  return [...new Set(idsIn(stats, 'column_id'))].flatMap((column) => {
    const rows = stats.filter((row) => row.column_id === column)
    return rows.length < group.length ? [] : [combinedRow(catalog, file, rows)]
  })
}

function combinedRow(
  catalog: Catalog,
  file: MetadataRow,
  rows: readonly MetadataRow[],
): MetadataRow {
  const first = rows[0] ?? {}
  const sum = (name: string) => rows.reduce((total, row) => total + Number(row[name]), 0)
  const column = rowsOf(catalog, 'ducklake_column').findLast(
    (row) => row.table_id === first.table_id && row.column_id === first.column_id,
  )
  const type = lakeType(String(column?.column_type))
  return {
    data_file_id: Number(file.data_file_id),
    table_id: Number(file.table_id),
    column_id: Number(first.column_id),
    column_size_bytes: sum('column_size_bytes'),
    value_count: sum('value_count'),
    null_count: sum('null_count'),
    ...(type && commonBounds(type, rows)),
    contains_nan:
      first.contains_nan === null ? null : rows.some((row) => row.contains_nan === true),
  }
}
