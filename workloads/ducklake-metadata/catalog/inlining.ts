import type { DuckLakeVersion } from '../../../src/building-blocks.js'
import { type Catalog, getMetadataRows, type MetadataRow } from './catalog.js'
import { filterTopLevelColumns, isInlinable } from './columns.js'
import { addMetadataInserts, type BatchSection, createIfMissing, type Draft } from './draft.js'
import { formatColumnType } from './nested.js'

interface SystemColumns {
  readonly rowId: string
  readonly begin: string
  readonly end: string
}

const PLAIN: SystemColumns = { rowId: 'row_id', begin: 'begin_snapshot', end: 'end_snapshot' }

/** Specification 1.1 gives the system columns a reserved prefix. */
const PREFIXED: SystemColumns = {
  rowId: '_ducklake_row_id',
  begin: '_ducklake_begin_snapshot',
  end: '_ducklake_end_snapshot',
}

export function getSystemColumnNames(spec: DuckLakeVersion): SystemColumns {
  return spec === '1.0' ? PLAIN : PREFIXED
}

/** The inlined tables of a DuckLake table, oldest first. */
export function listInlinedTables(catalog: Catalog, tableId: number): readonly MetadataRow[] {
  return getMetadataRows(catalog, 'ducklake_inlined_data_tables')
    .filter((row) => row.table_id === tableId)
    .sort((a, b) => Number(a.schema_version) - Number(b.schema_version))
}

export function findNewestInlinedTable(catalog: Catalog, tableId: number): string | undefined {
  const newest = listInlinedTables(catalog, tableId).at(-1)
  return newest && String(newest.table_name)
}

/** Creates and registers a table for inlined rows. Does nothing if the table's rows cannot be inlined. */
export function addInlinedTable(
  draft: Draft,
  section: BatchSection,
  made: { readonly tableId: number; readonly columns: readonly MetadataRow[] },
): string | undefined {
  const { tableId, columns } = made
  if (!isInlinable(columns)) return undefined
  const table = `ducklake_inlined_data_${tableId}_${draft.schemaVersion}`
  const row = { table_id: tableId, table_name: table, schema_version: draft.schemaVersion }
  addMetadataInserts(draft, section, { ducklake_inlined_data_tables: [row] })
  const system = Object.values(getSystemColumnNames(draft.base.spec))
  const userColumns = filterTopLevelColumns(columns).map(
    (column) => [String(column.column_name), formatColumnType(columns, column)] as const,
  )
  createIfMissing(draft, section, {
    table,
    columns: [...system.map((name) => [name, 'BIGINT'] as const), ...userColumns],
  })
  return table
}

/**
 * The key of a user column in the model's rows. The column name is not used, because it may clash
 * with a system column.
 */
export function getUserColumnKey(column: MetadataRow): string {
  return `column ${Number(column.column_id)}`
}

export function getInlinedDeleteTableName(tableId: number): string {
  return `ducklake_inlined_delete_${tableId}`
}

export function hasInlinedDeletes(catalog: Catalog, tableId: number): boolean {
  return catalog.tables.has(getInlinedDeleteTableName(tableId))
}
