import {
  type Catalog,
  listLiveRows,
  listLiveRowsForTable,
  type MetadataRow,
} from '../catalog/catalog.js'
import { listTopLevelScalarColumns, type ScalarColumn } from '../catalog/columns.js'
import {
  addEndSnapshotUpdate,
  addMetadataInserts,
  bumpSchemaVersion,
  type Draft,
} from '../catalog/draft.js'
import { quoteIdentifierIfNeeded } from '../catalog/value.js'
import { type OperationMaker, pickByIndex, requireLive } from '../operation.js'

interface Layout {
  readonly name: 'partition' | 'sort'
  readonly keys: string
  readonly keyOf: (column: ScalarColumn, index: number) => MetadataRow
}

const PARTITION: Layout = {
  name: 'partition',
  keys: 'ducklake_partition_column',
  keyOf: ({ row, type }, index) => {
    const dated = ['date', 'timestamp'].includes(type.name)
    return {
      partition_key_index: index,
      column_id: Number(row.column_id),
      transform: dated ? 'year' : index === 1 ? 'bucket(4)' : 'identity',
    }
  },
}

const SORT: Layout = {
  name: 'sort',
  keys: 'ducklake_sort_expression',
  keyOf: ({ row }, index) => ({
    sort_key_index: index,
    expression: quoteIdentifierIfNeeded(String(row.column_name)),
    dialect: 'duckdb',
    sort_direction: index === 0 ? 'ASC' : 'DESC',
    null_order: 'NULLS_LAST',
  }),
}

/** ALTER TABLE ... SET PARTITIONED BY, or with `flag` RESET PARTITIONED BY, which writes a partitioning without keys. */
export const setPartition = defineLayoutOperation(PARTITION)

/** ALTER TABLE ... SET SORTED BY, or with `flag` RESET SORTED BY. */
export const setSort = defineLayoutOperation(SORT)

function defineLayoutOperation({ name, keys, keyOf }: Layout): OperationMaker {
  const info = `ducklake_${name}_info`
  return (catalog, { target, value, flag }) => {
    // A RESET prefers a table that has partition or sort keys.
    const old = pickByIndex(flag ? listLiveRows(catalog, info) : [], target)
    const table = old ?? pickByIndex(listLiveRows(catalog, 'ducklake_table'), target)
    if (!table) return undefined
    const tableId = Number(table.table_id)
    return {
      features: [`${old ? 'reset' : 'set'}-${name}`],
      applies: requireLive('table', tableId),
      write: (draft) => {
        const isPartition = name === 'partition'
        bumpSchemaVersion(draft, isPartition ? tableId : undefined)
        endLayoutRows(draft, info, tableId)
        if (!old || isPartition) {
          const ids = { [`${name}_id`]: draft.nextCatalogId++, table_id: tableId }
          const columns = old ? [] : chooseLayoutKeyColumns(draft.base, tableId, value)
          addMetadataInserts(draft, 'tables', {
            [info]: [ids],
            [keys]: columns.map((column, index) => ({ ...ids, ...keyOf(column, index) })),
          })
        }
        draft.changes.push({ kind: 'altered_table', id: tableId })
      },
    }
  }
}

function chooseLayoutKeyColumns(
  catalog: Catalog,
  tableId: number,
  value: number,
): readonly ScalarColumn[] {
  return listTopLevelScalarColumns(catalog, tableId).slice(0, 1 + (value % 2))
}

function endLayoutRows(draft: Draft, table: string, tableId: number): void {
  const sql = `
UPDATE {M}.${table}
SET end_snapshot = ${draft.snapshotId}
WHERE table_id IN (${tableId}) AND end_snapshot IS NULL
`
  addEndSnapshotUpdate(draft, 'tables', {
    table,
    rows: listLiveRowsForTable(draft.base, table, tableId),
    sql,
  })
}
