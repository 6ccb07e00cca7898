import {
  buildDeleteByIds,
  type Catalog,
  filterRowsByIds,
  getMetadataRows,
  listLiveRows,
  type MetadataRow,
  pluckNumbers,
} from '../catalog/catalog.js'
import { addMetadataInserts, type Draft } from '../catalog/draft.js'
import { deriveEncryptionKey } from '../catalog/encryption.js'
import { getInlinedDeleteTableName } from '../catalog/inlining.js'
import { buildDeterministicUuid } from '../catalog/value.js'
import { buildScheduledDeletionRow } from '../operation.js'

export function deleteFileOf(catalog: Catalog, file: MetadataRow): MetadataRow | undefined {
  const files = listLiveRows(catalog, 'ducklake_delete_file')
  return files.find((row) => row.data_file_id === file.data_file_id)
}

export function listInlinedDeletesForFile(
  catalog: Catalog,
  file: MetadataRow,
): readonly MetadataRow[] {
  const rows = getMetadataRows(catalog, getInlinedDeleteTableName(Number(file.table_id)))
  return filterRowsByIds(rows, 'file_id', [file.data_file_id])
}

/**
 * Counts a file's remaining rows. This may be an underestimate, because an inlined delete and a
 * delete file can cover the same position.
 */
export function countRemainingRows(catalog: Catalog, file: MetadataRow): number {
  const old = deleteFileOf(catalog, file)
  const inlined = listInlinedDeletesForFile(catalog, file).length
  return Number(file.record_count) - (old ? Number(old.delete_count) : 0) - inlined
}

export function buildDeletedFromTableChange(tableId: number, files: readonly MetadataRow[]) {
  return {
    kind: 'deleted_from_table',
    id: tableId,
    files: pluckNumbers(files, 'data_file_id'),
  } as const
}

export interface DeletedRows {
  readonly file: MetadataRow
  readonly more: number
  readonly begin: number
  readonly partialMax: number | null
}

const BYTES = 800
/** The first UUID position for delete files, which keeps their UUIDs distinct from those of data files. */
const DELETE_FILES_FROM = 1000

/**
 * Adds delete files. If a data file already has one, the old row is deleted and the new one keeps
 * its `begin_snapshot`.
 */
export function writeDeleteFiles(draft: Draft, lost: readonly DeletedRows[]): void {
  const key = 'delete_file_id'
  const live = listLiveRows(draft.base, 'ducklake_delete_file')
  const olds = lost.flatMap(({ file }) =>
    filterRowsByIds(live, 'data_file_id', [file.data_file_id]),
  )
  if (olds.length > 0) {
    const gone = buildDeleteByIds(draft.base, 'ducklake_delete_file', [
      key,
      pluckNumbers(olds, key),
    ])
    draft.statements.push({ section: 'partialDeletes', ...gone })
  }
  addMetadataInserts(draft, 'partialDeletes', {
    ducklake_files_scheduled_for_deletion: olds.map((old) =>
      buildScheduledDeletionRow(draft.base, old, key),
    ),
    ducklake_delete_file: lost.map((one, i) => deleteFileRow(draft, one, i)),
  })
}

function deleteFileRow(
  draft: Draft,
  { file, more, begin, partialMax }: DeletedRows,
  i: number,
): MetadataRow {
  const old = deleteFileOf(draft.base, file)
  const id = draft.nextFileId++
  const count = more + (old ? Number(old.delete_count) : 0)
  const from = old ? Number(old.begin_snapshot) : begin
  return {
    delete_file_id: id,
    table_id: Number(file.table_id),
    begin_snapshot: from,
    data_file_id: Number(file.data_file_id),
    path: `ducklake-${buildDeterministicUuid(draft.operation, DELETE_FILES_FROM + i)}-delete.parquet`,
    path_is_relative: true,
    format: 'parquet',
    delete_count: Math.min(count, Number(file.record_count)),
    file_size_bytes: BYTES + more,
    footer_size: 567,
    encryption_key: deriveEncryptionKey(draft.base, id),
    // The new file contains the deletions of the old one, too.
    partial_max: partialMax === null ? null : Math.max(partialMax, from),
  }
}
