import { addFiles, findLivePartitioning } from '../catalog/add-files.js'
import {
  getMetadataRows,
  listLiveRows,
  listLiveRowsForTable,
  type MetadataRow,
  pluckNumbers,
} from '../catalog/catalog.js'
import { filterTopLevelColumns, listLiveColumns } from '../catalog/columns.js'
import { addMetadataInserts, createIfMissing, type Draft, endRowsById } from '../catalog/draft.js'
import { getInlinedDeleteTableName, hasInlinedDeletes } from '../catalog/inlining.js'
import { buildDeterministicUuid } from '../catalog/value.js'
import {
  defineTableOperation,
  type OperationMaker,
  pickByIndex,
  requireLive,
} from '../operation.js'
import { buildNameMappingsQuery } from '../reads/compaction.js'
import { deletePlanning } from '../reads/files.js'
import { buildTableStatsQuery } from '../reads/table-reads.js'
import {
  buildDeletedFromTableChange,
  countRemainingRows,
  deleteFileOf,
  listInlinedDeletesForFile,
  writeDeleteFiles,
} from './delete-files.js'

export const insertFiles = defineTableOperation(({ catalog, tableId, value, flag }) => {
  const again = getMetadataRows(catalog, 'ducklake_table_stats').some(
    (row) => row.table_id === tableId,
  )
  const partitioned = findLivePartitioning(catalog, tableId) ? ['insert-partitioned'] : []
  return {
    features: [again ? 'insert-files-again' : 'insert-files-first', ...partitioned],
    write: (draft) => {
      const columns = listLiveColumns(draft.base, tableId)
      addFiles(draft, { tableId, columns, value, fileCount: flag ? 2 : 1 })
    },
  }
})

/**
 * Deletes some rows from one data file, or from every file of its table. With `flag` it is an
 * UPDATE, which also writes a data file.
 */
export const deletePartial: OperationMaker = (catalog, { target, value, flag }) => {
  const canLose = (one: MetadataRow) => countRemainingRows(catalog, one) > 0
  const file = pickByIndex(listLiveRows(catalog, 'ducklake_data_file').filter(canLose), target)
  if (!file) return undefined
  const tableId = Number(file.table_id)
  const inTable = listLiveRowsForTable(catalog, 'ducklake_data_file', tableId).filter(canLose)
  const files = value % 4 === 1 ? inTable : [file]
  const again = deleteFileOf(catalog, file) !== undefined
  return {
    features: [again ? 'replace-delete-file' : 'partial-delete', ...(flag ? ['update-rows'] : [])],
    applies: requireLive('data_file', Number(file.data_file_id)),
    prelude: (read) => deletePlanning(read, tableId, value),
    write: (draft) => {
      const columns = listLiveColumns(draft.base, tableId)
      if (flag) addFiles(draft, { tableId, columns, value, fileCount: 1 })
      // A new delete file replaces the older one of the same data file, and contains the deletions of both.
      const lost = files.map((one) => ({
        file: one,
        more: 1 + (value % Math.max(1, countRemainingRows(draft.base, one))),
        begin: draft.snapshotId,
        partialMax: deleteFileOf(draft.base, one) ? draft.snapshotId : null,
      }))
      writeDeleteFiles(draft, lost)
      draft.changes.push(buildDeletedFromTableChange(tableId, files))
    },
  }
}

/** Deletes all rows of a data file or, with `flag`, of a table. The delete files stay live. */
export const deleteWhole: OperationMaker = (catalog, { target, flag }) => {
  const file = pickByIndex(listLiveRows(catalog, 'ducklake_data_file'), target)
  if (!file) return undefined
  const id = Number(file.data_file_id)
  return {
    features: [flag ? 'truncate' : 'whole-file-delete'],
    applies: requireLive('data_file', id),
    write: (draft) => {
      const live = listLiveRowsForTable(draft.base, 'ducklake_data_file', Number(file.table_id))
      const rows = flag ? live : live.filter((row) => row.data_file_id === id)
      const ended = { column: 'data_file_id', ids: pluckNumbers(rows, 'data_file_id') }
      endRowsById(draft, 'ducklake_data_file', { ...ended, section: 'wholeFileDeletes' })
      draft.changes.push(buildDeletedFromTableChange(Number(file.table_id), rows))
    },
  }
}

/**
 * Deletes one row (two with `flag`) from a data file. The deletion is inlined in the catalog
 * instead of written to a delete file.
 */
export const inlineFileDelete: OperationMaker = (catalog, { target, flag }) => {
  const files = listLiveRows(catalog, 'ducklake_data_file').filter(
    (one) => countRemainingRows(catalog, one) > 0,
  )
  const file = pickByIndex(files, target)
  if (!file) return undefined
  const tableId = Number(file.table_id)
  const first = hasInlinedDeletes(catalog, tableId) ? [] : ['inlined-delete-table-created']
  return {
    features: ['inlined-file-delete', ...first],
    // The client's conflict matrix does not check whether the file was merged or rewritten meanwhile.
    applies: requireLive('table', tableId),
    write: (draft) => {
      draft.nextFileId++
      addInlinedFileDelete(draft, file, flag ? 2 : 1)
      draft.changes.push({ kind: 'inlined_delete', id: tableId })
    },
  }
}

function addInlinedFileDelete(draft: Draft, file: MetadataRow, wanted: number): void {
  const table = getInlinedDeleteTableName(Number(file.table_id))
  const columns = ['file_id', 'row_id', 'begin_snapshot'].map((name) => [name, 'BIGINT'] as const)
  createIfMissing(draft, 'inlinedDeletes', { table, columns })
  // Inlined deletes take positions from the end, because delete files count from the beginning.
  const taken = new Set(pluckNumbers(listInlinedDeletesForFile(draft.base, file), 'row_id'))
  const last = Number(file.record_count) - 1
  const positions = Array.from({ length: last + 1 }, (_, i) => last - i).filter(
    (position) => !taken.has(position),
  )
  const count = Math.min(wanted, Math.max(1, countRemainingRows(draft.base, file)))
  const rows = positions.slice(0, count).map((position) => ({
    file_id: Number(file.data_file_id),
    row_id: position,
    begin_snapshot: draft.snapshotId,
  }))
  addMetadataInserts(draft, 'inlinedDeletes', { [table]: rows })
}

/**
 * Registers an externally written file by its absolute path. With `flag`, the last column's value
 * comes only from that path.
 */
export const addDataFiles = defineTableOperation(({ tableId, value, flag }) => ({
  features: ['add-data-files', ...(flag ? ['map-partition-column'] : [])],
  prelude: (read) => [buildNameMappingsQuery(), buildTableStatsQuery(read, tableId)],
  write: (draft) => {
    const columns = listLiveColumns(draft.base, tableId)
    const mappingId = addMapping(draft, { tableId, columns, fromPath: flag })
    const path = `/outside/${flag ? 'v=1/' : ''}${buildDeterministicUuid(draft.operation, 0)}.parquet`
    const external: MetadataRow = { path, path_is_relative: false, mapping_id: mappingId }
    addFiles(draft, { tableId, columns, value, fileCount: 1, external })
  },
}))

function addMapping(
  draft: Draft,
  mapped: { tableId: number; columns: readonly MetadataRow[]; fromPath: boolean },
): number {
  const id = draft.nextFileId++
  const roots = filterTopLevelColumns(mapped.columns)
  const ordered = [...roots, ...mapped.columns.filter((row) => row.parent_column !== null)]
  const position = new Map(ordered.map((row, i) => [row.column_id, i]))
  addMetadataInserts(draft, 'mappings', {
    ducklake_column_mapping: [{ mapping_id: id, table_id: mapped.tableId, type: 'map_by_name' }],
    ducklake_name_mapping: ordered.map((row, i) => ({
      mapping_id: id,
      column_id: i,
      source_name: row.column_name ?? null,
      target_field_id: Number(row.column_id),
      parent_column: row.parent_column === null ? null : (position.get(row.parent_column) ?? null),
      is_partition: mapped.fromPath && row === roots.at(-1),
    })),
  })
  return id
}
