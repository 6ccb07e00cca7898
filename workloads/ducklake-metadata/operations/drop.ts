import {
  type Catalog,
  filterRowsByIds,
  getMetadataRows,
  listLiveRows,
  pluckNumbers,
} from '../catalog/catalog.js'
import { bumpSchemaVersion, type Draft, endRowsById } from '../catalog/draft.js'
import { listSchemaTree } from '../catalog/schemas.js'
import { type OperationMaker, pickByIndex, requireLive } from '../operation.js'

type Dropped = 'table' | 'view' | 'macro'

/**
 * The metadata tables whose rows end when an object is dropped, each with its id column. The client
 * keeps a table's statistics and inlined rows.
 */
const DEPENDENT_TABLES: Readonly<
  Record<Dropped, readonly (readonly [table: string, column: string])[]>
> = {
  table: [
    ['ducklake_table', 'table_id'],
    ['ducklake_partition_info', 'table_id'],
    ['ducklake_column', 'table_id'],
    ['ducklake_column_tag', 'table_id'],
    ['ducklake_data_file', 'table_id'],
    ['ducklake_delete_file', 'table_id'],
    ['ducklake_tag', 'object_id'],
    ['ducklake_sort_info', 'table_id'],
  ],
  view: [
    ['ducklake_view', 'view_id'],
    ['ducklake_tag', 'object_id'],
    ['ducklake_view_column_tag', 'view_id'],
  ],
  macro: [['ducklake_macro', 'macro_id']],
}

export function endDroppedObjectRows(draft: Draft, kind: Dropped, ids: readonly number[]): void {
  if (ids.length === 0) return
  for (const [table, column] of DEPENDENT_TABLES[kind])
    if (draft.base.tables.has(table)) endRowsById(draft, table, { column, ids })
  for (const id of ids) draft.changes.push({ kind: getDropChangeKind(draft.base, kind, id), id })
}

function getDropChangeKind(catalog: Catalog, kind: Dropped, id: number) {
  if (kind !== 'macro') return `dropped_${kind}` as const
  return findMacroType(catalog, id) === 'table' ? 'dropped_table_macro' : 'dropped_scalar_macro'
}

export function findMacroType(catalog: Catalog, id: number): string | undefined {
  const row = getMetadataRows(catalog, 'ducklake_macro_impl').find((one) => one.macro_id === id)
  return row && String(row.type)
}

function defineDropOperation(kind: Dropped): OperationMaker {
  return (catalog, { target }) => {
    const row = pickByIndex(listLiveRows(catalog, `ducklake_${kind}`), target)
    if (!row) return undefined
    const id = Number(row[`${kind}_id`])
    return {
      features: [`drop-${kind}`],
      applies: requireLive(kind, id),
      write: (draft) => {
        bumpSchemaVersion(draft)
        endDroppedObjectRows(draft, kind, [id])
      },
    }
  }
}

export const dropTable = defineDropOperation('table')
export const dropView = defineDropOperation('view')
export const dropMacro = defineDropOperation('macro')

export const dropSchema: OperationMaker = (catalog, { target }) => {
  const candidates = listLiveRows(catalog, 'ducklake_schema').filter((row) => row.schema_id !== 0)
  const schema = pickByIndex(candidates, target)
  if (!schema) return undefined
  const id = Number(schema.schema_id)
  return {
    features: ['drop-schema'],
    applies: requireLive('schema', id),
    write: (draft) => {
      bumpSchemaVersion(draft)
      const dropped = listSchemaTree(draft.base, schema)
      const ids = pluckNumbers(dropped, 'schema_id')
      for (const kind of ['table', 'view', 'macro'] as const) {
        const rows = filterRowsByIds(listLiveRows(draft.base, `ducklake_${kind}`), 'schema_id', ids)
        endDroppedObjectRows(draft, kind, pluckNumbers(rows, `${kind}_id`))
      }
      endRowsById(draft, 'ducklake_schema', { column: 'schema_id', ids })
      for (const row of dropped)
        draft.changes.push({
          kind: 'dropped_schema',
          id: Number(row.schema_id),
          name: String(row.schema_name),
        })
    },
  }
}
