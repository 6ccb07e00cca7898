import { getNextRowId } from '../catalog/add-files.js'
import {
  type Catalog,
  filterRowsByIds,
  listLiveRows,
  type MetadataRow,
  pluckNumbers,
} from '../catalog/catalog.js'
import { computeMinMaxBounds } from '../catalog/column-types.js'
import {
  filterScalarColumns,
  filterTopLevelColumns,
  isInlinable,
  listLiveColumns,
} from '../catalog/columns.js'
import {
  addEndSnapshotUpdate,
  addMetadataInserts,
  bumpSchemaVersion,
  type Draft,
} from '../catalog/draft.js'
import {
  addInlinedTable,
  findNewestInlinedTable,
  getSystemColumnNames,
  getUserColumnKey,
  listInlinedTables,
} from '../catalog/inlining.js'
import { buildNthColumnValue } from '../catalog/nested.js'
import { mergeTableStats } from '../catalog/table-stats.js'
import { type OperationMaker, pickByIndex, requireLive } from '../operation.js'

/**
 * Inserts inlined rows, and creates the inlined table if it is missing. With `flag`, only some
 * columns get values.
 */
export const inlinedInsert: OperationMaker = (catalog, { target, value, flag }) => {
  const tables = pluckNumbers(listLiveRows(catalog, 'ducklake_table'), 'table_id').filter((id) =>
    isInlinable(listLiveColumns(catalog, id)),
  )
  const tableId = pickByIndex(tables, target)
  if (tableId === undefined) return undefined
  const isFirst = (on: Catalog) => findNewestInlinedTable(on, tableId) === undefined
  const nested = listLiveColumns(catalog, tableId).some((row) => row.parent_column !== null)
  return {
    features: [
      'inlined-insert',
      ...(isFirst(catalog) ? ['inlined-table-on-old-table'] : []),
      ...(flag ? ['inlined-some-columns'] : nested ? ['inlined-nested'] : []),
    ],
    applies: requireLive('table', tableId),
    write: (draft) => {
      if (isFirst(draft.base)) bumpSchemaVersion(draft)
      // The client skips a file id on purpose, because its statistics caches are keyed by the next file id.
      draft.nextFileId++
      writeRows(draft, { tableId, value, some: flag })
      draft.changes.push({ kind: 'inlined_insert', id: tableId })
    },
  }
}

const SELECTIONS: readonly ((
  column: MetadataRow,
  index: number,
  all: readonly MetadataRow[],
) => boolean)[] = [
  (_, index) => index < 2,
  (_, index, all) => index === 0 || index === all.length - 1,
  (column) => SELECTED_TYPES.has(String(column.column_type)),
  (_, index) => index % 2 === 0,
]

const SELECTED_TYPES: ReadonlySet<string> = new Set(
  'boolean int8 uint64 varchar date timestamp timestamptz interval uuid'.split(' '),
)

function writeRows(draft: Draft, written: { tableId: number; value: number; some: boolean }): void {
  const { tableId, value } = written
  const columns = listLiveColumns(draft.base, tableId)
  const roots = filterTopLevelColumns(columns)
  const given = written.some ? chooseColumnSubset(roots, value) : roots
  const rowCount = 1 + (value % 3)
  const scalars = filterScalarColumns(columns)
  // The bounds cover every inserted value, including list elements.
  const stats = scalars.map(({ row, type }): MetadataRow => {
    const isGiven = given.includes(findTopLevelColumn(columns, row))
    return {
      column_id: Number(row.column_id),
      null_count: isGiven ? 0 : rowCount,
      contains_nan: isGiven && type.hasNan,
      ...(isGiven && !type.uncounted && computeMinMaxBounds(type, value, value + rowCount)),
    }
  })
  const counted = { record_count: rowCount, file_size_bytes: 0 }
  mergeTableStats(draft, { tableId, scalars, dataFiles: [counted], stats })
  const table =
    findNewestInlinedTable(draft.base, tableId) ??
    addInlinedTable(draft, 'data', { tableId, columns })
  if (table === undefined) return
  const first = getNextRowId(draft.base, tableId)
  const rows = Array.from({ length: rowCount }, (_, i): MetadataRow => {
    const cells = roots.map((column) => {
      const cell = given.includes(column) ? buildNthColumnValue(columns, column, value + i) : null
      return [getUserColumnKey(column), cell] as const
    })
    const system = { row_id: first + i, begin_snapshot: draft.snapshotId, end_snapshot: null }
    return { ...system, ...Object.fromEntries(cells) }
  })
  addMetadataInserts(draft, 'data', { [table]: rows })
}

function chooseColumnSubset(roots: readonly MetadataRow[], value: number): readonly MetadataRow[] {
  const isSelected = pickByIndex(SELECTIONS, Math.floor(value / 3))
  const chosen = roots.filter((row, i) => isSelected?.(row, i, roots) || !row.nulls_allowed)
  return chosen.length > 0 ? chosen : roots
}

function findTopLevelColumn(columns: readonly MetadataRow[], column: MetadataRow): MetadataRow {
  const parent = columns.find((row) => row.column_id === column.parent_column)
  return parent ? findTopLevelColumn(columns, parent) : column
}

export const inlinedDelete: OperationMaker = (catalog, { target, flag }) => {
  const filled = listLiveRows(catalog, 'ducklake_table')
    .flatMap((table) => listInlinedTables(catalog, Number(table.table_id)))
    .filter((made) => listLiveRows(catalog, String(made.table_name)).length > 0)
  const made = pickByIndex(filled, target)
  if (!made) return undefined
  const [id, name] = [Number(made.table_id), String(made.table_name)]
  const rowIds = pluckNumbers(listLiveRows(catalog, name).slice(0, flag ? 2 : 1), 'row_id')
  return {
    features: ['inlined-delete'],
    applies: requireLive('table', id),
    write: (draft) => {
      endInlinedRows(draft, name, rowIds)
      draft.changes.push({ kind: 'inlined_delete', id })
    },
  }
}

function endInlinedRows(draft: Draft, table: string, rowIds: readonly number[]): void {
  const { rowId, begin, end } = getSystemColumnNames(draft.base.spec)
  const sql = `
WITH deleted_row_list(deleted_row_id) AS (
VALUES ${rowIds.map((id) => `(${id})`).join(',')}
)
UPDATE {M}.${table}
SET ${end} = ${draft.snapshotId}
FROM deleted_row_list
WHERE ${rowId}=deleted_row_id AND ${end} IS NULL AND ${begin} != ${draft.snapshotId}`
  const rows = filterRowsByIds(listLiveRows(draft.base, table), 'row_id', rowIds)
  addEndSnapshotUpdate(draft, 'inlinedDeletes', { table, rows, sql })
}
