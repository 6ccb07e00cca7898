import {
  type Catalog,
  filterRowsByIds,
  getMetadataRows,
  listLiveRows,
  listLiveRowsForTable,
  type MetadataRow,
} from '../catalog/catalog.js'
import { LAKE_TYPES } from '../catalog/column-types.js'
import {
  buildColumnRow,
  listLiveColumns,
  listTopLevelScalarColumns,
  type ScalarColumn,
} from '../catalog/columns.js'
import {
  addEndSnapshotUpdate,
  addMetadataInserts,
  bumpSchemaVersion,
  type Draft,
} from '../catalog/draft.js'
import { addInlinedTable, findNewestInlinedTable } from '../catalog/inlining.js'
import { formatValuesTuple } from '../catalog/value.js'
import {
  defineTableOperation,
  type Operation,
  type OperationMaker,
  pickByIndex,
  requireLive,
} from '../operation.js'

interface ColumnChange {
  readonly ended?: MetadataRow
  readonly added?: MetadataRow
}

function buildAlterTableOperation(
  tableId: number,
  feature: string,
  change: (catalog: Catalog) => ColumnChange,
): Operation {
  return {
    features: [feature],
    applies: requireLive('table', tableId),
    write: (draft) => {
      bumpSchemaVersion(draft, tableId)
      const { ended, added } = change(draft.base)
      if (ended) endColumnRow(draft, ended)
      if (added) addMetadataInserts(draft, 'tables', { ducklake_column: [added] })
      if (findNewestInlinedTable(draft.base, tableId) !== undefined) {
        const kept = listLiveColumns(draft.base, tableId).filter((row) => row !== ended)
        const columns = (added ? [...kept, added] : kept).sort(
          (a, b) => Number(a.column_order) - Number(b.column_order),
        )
        addInlinedTable(draft, 'tables', { tableId, columns })
      }
      draft.changes.push({ kind: 'altered_table', id: tableId })
    },
  }
}

function endColumnRow(draft: Draft, row: MetadataRow): void {
  const sql = `
WITH dropped_cols(tid, cid) AS (
VALUES (${Number(row.table_id)}, ${Number(row.column_id)})
)
UPDATE {M}.ducklake_column
SET end_snapshot = ${draft.snapshotId}
FROM dropped_cols
WHERE table_id=tid AND column_id=cid AND end_snapshot IS NULL
`
  addEndSnapshotUpdate(draft, 'tables', { table: 'ducklake_column', rows: [row], sql })
}

/** The client reads MAX(column_id) over all versions, so that no id is used twice. */
function getNextColumnId(catalog: Catalog, tableId: number): number {
  const rows = filterRowsByIds(getMetadataRows(catalog, 'ducklake_column'), 'table_id', [tableId])
  return 1 + Math.max(0, ...rows.map((row) => Number(row.column_id)))
}

export const addColumn = defineTableOperation(({ tableId, value, flag }) =>
  buildAlterTableOperation(tableId, 'add-column', (catalog) => {
    const columnId = getNextColumnId(catalog, tableId)
    const isTaken = listLiveColumns(catalog, tableId).some((row) => row.column_name === 'e')
    const type = pickByIndex(LAKE_TYPES, value)
    const plan = {
      name: isTaken ? `c${columnId}` : 'e',
      type: type?.name ?? 'int32',
      defaultValue: flag ? type?.statistic(value % 1000) : undefined,
    }
    return { added: buildColumnRow({ tableId, columnId, parent: null, plan }) }
  }),
)

/** Changes one top-level column: the old row ends, and a row with the same id begins. */
function defineAlterColumnOperation(
  feature: string,
  change: (scalar: ScalarColumn, value: number) => MetadataRow | undefined,
): OperationMaker {
  return (catalog, { target, value }) => {
    const candidates = listLiveRows(catalog, 'ducklake_table')
      .map((table) =>
        listTopLevelScalarColumns(catalog, Number(table.table_id)).filter((scalar) =>
          change(scalar, value),
        ),
      )
      .filter((changed) => changed.length > 0)
    const scalar = pickByIndex(pickByIndex(candidates, target) ?? [], Math.floor(value / 3))
    if (!scalar) return undefined
    const { row } = scalar
    return buildAlterTableOperation(Number(row.table_id), feature, ({ snapshotId }) => ({
      ended: row,
      added: { ...row, ...change(scalar, value), begin_snapshot: snapshotId + 1 },
    }))
  }
}

/** ALTER TABLE ... RENAME COLUMN. The new name contains the column's id, so it is unique. */
export const renameColumn = defineAlterColumnOperation('rename-column', ({ row }, value) => ({
  column_name: `r${Number(row.column_id)} "${value % 10}"`,
}))

export const setDefault = defineAlterColumnOperation('set-default', ({ type }, value) => ({
  default_value: type.statistic(value % 1000),
}))

export const dropNotNull = defineAlterColumnOperation('drop-not-null', ({ row }) =>
  row.nulls_allowed === false ? { nulls_allowed: true } : undefined,
)

export const setNotNull = defineAlterColumnOperation('set-not-null', ({ row }) =>
  row.nulls_allowed === true ? { nulls_allowed: false } : undefined,
)

export const widenColumn = defineAlterColumnOperation('change-type', ({ row }) =>
  row.column_type === 'int32' ? { column_type: 'int64' } : undefined,
)

/** ALTER TABLE ... DROP COLUMN, if the table keeps another column and has no partition or sort keys. */
export const dropColumn: OperationMaker = (catalog, { target, value }) => {
  const candidates = listLiveRows(catalog, 'ducklake_table').flatMap((table) => {
    const id = Number(table.table_id)
    const scalars = listTopLevelScalarColumns(catalog, id)
    const keyed = ['ducklake_partition_info', 'ducklake_sort_info'].some(
      (name) => listLiveRowsForTable(catalog, name, id).length > 0,
    )
    return keyed || scalars.length < 2 ? [] : [scalars]
  })
  const row = pickByIndex(pickByIndex(candidates, target) ?? [], value)?.row
  return (
    row && buildAlterTableOperation(Number(row.table_id), 'drop-column', () => ({ ended: row }))
  )
}

const NEW_FIELD = 'c'

/**
 * Adds the struct field `c` if it is missing. Otherwise renames it or, with `flag`, drops it. The
 * client writes a new field as not nullable.
 */
export const alterField: OperationMaker = (catalog, { target, flag }) => {
  const structs = listLiveRows(catalog, 'ducklake_table').flatMap((table) =>
    listLiveColumns(catalog, Number(table.table_id)).filter((row) => row.column_type === 'struct'),
  )
  const struct = pickByIndex(structs, target)
  if (!struct) return undefined
  const [tableId, parent] = [Number(struct.table_id), Number(struct.column_id)]
  const field = listLiveColumns(catalog, tableId).find(
    (row) => row.parent_column === parent && row.column_name === NEW_FIELD,
  )
  if (!field)
    return buildAlterTableOperation(tableId, 'add-field', (base) => {
      const plan = { name: NEW_FIELD, type: 'int32', notNull: true }
      const columnId = getNextColumnId(base, tableId)
      return { added: buildColumnRow({ tableId, columnId, parent, plan }) }
    })
  if (flag) return buildAlterTableOperation(tableId, 'drop-field', () => ({ ended: field }))
  const name = `${NEW_FIELD}${Number(field.column_id)}`
  return buildAlterTableOperation(tableId, 'rename-field', ({ snapshotId }) => ({
    ended: field,
    added: { ...field, begin_snapshot: snapshotId + 1, column_name: name },
  }))
}

/**
 * COMMENT ON TABLE or, with `flag`, ON COLUMN. One in five comments is IS NULL, which creates a tag
 * without a value.
 */
export const comment = defineTableOperation(({ catalog, tableId, value, flag }) => {
  const column = flag ? pickByIndex(listLiveColumns(catalog, tableId), value) : undefined
  const commentText = value % 5 === 4 ? null : `comment's ${value}`
  return {
    features: [column ? 'comment-column' : 'comment-table'],
    write: (draft) => {
      bumpSchemaVersion(draft)
      const columnId = column && Number(column.column_id)
      if (columnId === undefined) writeCommentTag(draft, 'tag', { object_id: tableId }, commentText)
      else
        writeCommentTag(
          draft,
          'column_tag',
          { table_id: tableId, column_id: columnId },
          commentText,
        )
      draft.changes.push({ kind: 'altered_table', id: tableId })
    },
  }
})

/** The client's column aliases for the keys of a tagged object. */
const TAGGED: Readonly<Record<string, string>> = {
  object_id: 'tid',
  table_id: 'tid',
  column_id: 'cid',
  view_id: 'vid',
  column_name: 'col',
}

export function writeCommentTag(
  draft: Draft,
  name: 'tag' | 'column_tag' | 'view_column_tag',
  about: Readonly<Record<string, number | string>>,
  commentText: string | null,
): void {
  const table = `ducklake_${name}`
  const columns = Object.keys(about)
  const rows = listLiveRows(draft.base, table).filter((row) =>
    columns.every((column) => row[column] === about[column]),
  )
  const where = columns.map((column) => `${column}=${TAGGED[column]}`)
  const sql = `
WITH overwritten_tags(${columns.map((column) => TAGGED[column]).join(', ')}, key) AS (
VALUES ${formatValuesTuple([...Object.values(about), 'comment'])}
)
UPDATE {M}.${table}
SET end_snapshot = ${draft.snapshotId}
FROM overwritten_tags
WHERE ${where.join(' AND ')} AND ${table}.key=overwritten_tags.key AND end_snapshot IS NULL
`
  addEndSnapshotUpdate(draft, 'tables', { table, rows, sql })
  addMetadataInserts(draft, 'tables', {
    [table]: [{ ...about, key: 'comment', value: commentText }],
  })
}
