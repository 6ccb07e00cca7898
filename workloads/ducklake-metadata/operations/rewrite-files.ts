import { allocateDataFile } from '../catalog/add-files.js'
import {
  type Catalog,
  getMetadataRows,
  listLiveRows,
  listLiveRowsForTable,
  type MetadataRow,
  pluckNumbers,
} from '../catalog/catalog.js'
import { addMetadataInserts, type Draft } from '../catalog/draft.js'
import { replaceInStats } from '../catalog/table-stats.js'
import { type OperationMaker, requireLive } from '../operation.js'
import { buildCompactionQueries, buildFileStatsQuery } from '../reads/compaction.js'
import { buildTableStatsQuery } from '../reads/table-reads.js'
import { deleteFileOf, listInlinedDeletesForFile } from './delete-files.js'
import { buildMergedFileStats, copyPartitionValues } from './merge-files.js'

export const rewriteFiles: OperationMaker = (catalog) => {
  const tables = pluckNumbers(listLiveRows(catalog, 'ducklake_table'), 'table_id')
  // Live files whose deletions are all in a delete file.
  const files = tables
    .flatMap((id) => listLiveRowsForTable(catalog, 'ducklake_data_file', id))
    .filter(
      (file) =>
        deleteFileOf(catalog, file) && listInlinedDeletesForFile(catalog, file).length === 0,
    )
  if (files.length === 0) return undefined
  const changed = [...new Set(pluckNumbers(files, 'table_id'))]
  return {
    features: ['rewrite-files'],
    applies: (newer) =>
      changed.every((id) => requireLive('table', id)(newer)) &&
      files.every((file) => getMetadataRows(newer, 'ducklake_data_file').includes(file)),
    prelude: (read) => [
      ...tables.flatMap((id) => buildCompactionQueries(read, id, 'rewrite')),
      ...changed.flatMap((id) => [buildTableStatsQuery(read, id), buildFileStatsQuery(read, id)]),
    ],
    write: (draft) => writeRewrite(draft, files, changed),
  }
}

function writeRewrite(
  draft: Draft,
  files: readonly MetadataRow[],
  changed: readonly number[],
): void {
  const { base } = draft
  const pairs = files.map((old) => ({ old, file: buildRewrittenFile(draft, old) }))
  const made = pairs.flatMap(({ old, file }) => (file ? [{ old, file }] : []))
  addMetadataInserts(draft, 'data', {
    ducklake_data_file: made.map(({ file }) => file),
    ducklake_file_column_stats: made.flatMap(({ old, file }) =>
      buildRewrittenStats(base, file, old),
    ),
    ducklake_file_partition_value: made.flatMap(({ old, file }) =>
      copyPartitionValues(base, file, old),
    ),
  })
  for (const { old, file } of pairs) {
    const deleted = deleteFileOf(base, old)
    if (deleted)
      addFileSnapshotUpdate(draft, 'delete_file', { row: deleted, column: 'end_snapshot' })
    addFileSnapshotUpdate(draft, 'data_file', { row: old, column: 'end_snapshot' })
    // This UPDATE is a no-op, because the new file already begins at this snapshot.
    if (file) addFileSnapshotUpdate(draft, 'data_file', { row: file, column: 'begin_snapshot' })
  }
  for (const id of changed) {
    replaceInStats(draft, id, { gone: files, made: made.map(({ file }) => file) })
    draft.changes.push({ kind: 'rewrite_delete', id })
  }
}

/** The file without its deleted rows; undefined if no row is left. The new file itself stores the row ids. */
function buildRewrittenFile(draft: Draft, old: MetadataRow): MetadataRow | undefined {
  const deleted = deleteFileOf(draft.base, old)
  const recordCount = Number(old.record_count) - (deleted ? Number(deleted.delete_count) : 0)
  if (recordCount <= 0) return undefined
  const file = allocateDataFile(draft, { tableId: Number(old.table_id), recordCount })
  return { ...file, partition_id: old.partition_id ?? null }
}

/** The statistics of the new file. The old minimum and maximum still include all rows that are left; the counts are reduced. */
function buildRewrittenStats(
  catalog: Catalog,
  file: MetadataRow,
  old: MetadataRow,
): readonly MetadataRow[] {
  const records = Number(file.record_count)
  return buildMergedFileStats(catalog, file, [old]).map((row) => {
    const values = Math.min(Number(row.value_count), records)
    const isCounted = Number(row.value_count) + Number(row.null_count) > 0
    return { ...row, value_count: values, null_count: isCounted ? records - values : 0 }
  })
}

function addFileSnapshotUpdate(
  draft: Draft,
  name: 'data_file' | 'delete_file',
  { row, column }: { row: MetadataRow; column: 'begin_snapshot' | 'end_snapshot' },
): void {
  const [table, key, S] = [`ducklake_${name}`, `${name}_id`, draft.snapshotId]
  const sql = `
UPDATE {M}.${table} SET ${column} = ${S}
WHERE ${key} = ${Number(row[key])}`
  const pairs = [[row, { ...row, [column]: S }] as const]
  draft.statements.push({ section: 'rewrites', sql, effects: [{ kind: 'update', table, pairs }] })
}
