import {
  type Catalog,
  getMetadataRows,
  listLiveRows,
  type MetadataRow,
  pluckNumbers,
} from '../catalog/catalog.js'
import { filterTopLevelColumns, listLiveColumns } from '../catalog/columns.js'
import {
  getInlinedDeleteTableName,
  getSystemColumnNames,
  hasInlinedDeletes,
  listInlinedTables,
} from '../catalog/inlining.js'
import { quoteIdentifierIfNeeded } from '../catalog/value.js'
import { pickByIndex } from '../operation.js'
import {
  buildOrderedQuery,
  buildSingleRowQuery,
  buildUnorderedQuery,
  type ClientQuery,
  type ClientQueryMaker,
  formatVisibleAtSnapshot,
} from '../read.js'

/** `id AS col1, row_id AS col2` */
export function formatNumberedAliases(columns: readonly string[]): string {
  return columns.map((column, i) => `${column} AS col${i + 1}`).join(', ')
}

/** The names of a table's columns at a schema version, as its inlined table has them. */
export function listColumnNamesAtVersion(
  catalog: Catalog,
  tableId: number,
  schemaVersion: number,
): string[] {
  const born = findVersionStart(catalog, tableId, schemaVersion)
  const versions = getMetadataRows(catalog, 'ducklake_column').filter(
    (row) =>
      row.table_id === tableId &&
      Number(row.begin_snapshot) <= born &&
      (row.end_snapshot === null || Number(row.end_snapshot) > born),
  )
  const ordered = [...versions].sort((a, b) => Number(a.column_order) - Number(b.column_order))
  return filterTopLevelColumns(ordered).map((row) =>
    quoteIdentifierIfNeeded(String(row.column_name)),
  )
}

/**
 * The snapshot at which a schema version began. Falls back to the newest snapshot if the table has
 * no row for such a version.
 */
function findVersionStart(catalog: Catalog, tableId: number, schemaVersion: number): number {
  const version = getMetadataRows(catalog, 'ducklake_schema_versions').findLast(
    (row) => row.table_id === tableId && Number(row.schema_version) <= schemaVersion,
  )
  return version ? Number(version.begin_snapshot) : catalog.snapshotId
}

/** The columns that a scan of inlined rows reads, which depend on the client's query. */
const SELECTIONS: readonly ((names: readonly string[], rowId: string) => readonly string[])[] = [
  (names) => names,
  (names) => names.slice(0, 1),
  // DELETE and UPDATE read the row id twice. An UPDATE does not read the column that it overwrites.
  (names, rowId) => [...names.slice(0, 1), rowId, rowId],
  (names, rowId) => [...names.filter((_, i) => i !== 1), rowId, rowId],
  (_, rowId) => [rowId],
]

export const inlinedRows: ClientQueryMaker = (catalog, { target, value }) => {
  const newest = listLiveRows(catalog, 'ducklake_table').flatMap((row) =>
    listInlinedTables(catalog, Number(row.table_id)).slice(-1),
  )
  const made = pickByIndex(newest, target)
  if (!made) return []
  const tableId = Number(made.table_id)
  const names = filterTopLevelColumns(listLiveColumns(catalog, tableId)).map((row) =>
    quoteIdentifierIfNeeded(String(row.column_name)),
  )
  const system = getSystemColumnNames(catalog.spec)
  const select = pickByIndex(SELECTIONS, value)
  const version = value % 4 === 0 ? value % (catalog.snapshotId + 1) : catalog.snapshotId
  const rows = `
SELECT ${formatNumberedAliases(select?.(names, system.rowId) ?? names)}
FROM {M}.${String(made.table_name)} inlined_data
WHERE ${formatVisibleAtSnapshot(version, '', system)}
ORDER BY ${system.rowId};`
  return [
    buildSchemaVersionQuery(tableId, made),
    buildNewestInlinedTableQuery(tableId),
    buildOrderedQuery(rows, 'inlined-scan'),
  ]
}

export function buildSchemaVersionQuery(tableId: number, made: MetadataRow): ClientQuery {
  const sql = `
SELECT begin_snapshot
FROM {M}.ducklake_schema_versions
WHERE table_id = ${tableId} AND schema_version = ${Number(made.schema_version)}`
  return buildUnorderedQuery(sql, 'schema-version')
}

function buildNewestInlinedTableQuery(tableId: number): ClientQuery {
  const sql = `
SELECT table_name, schema_version
FROM {M}.ducklake_inlined_data_tables
WHERE table_id = ${tableId} AND schema_version = (
	SELECT MAX(schema_version)
	FROM {M}.ducklake_inlined_data_tables
	WHERE table_id = ${tableId});`
  return buildUnorderedQuery(sql, 'inlined-scan')
}

/** Reads the inlined deletes of data files, if a client has created their table. */
export const inlinedDeletes: ClientQueryMaker = (catalog, { target }) => {
  const ids = pluckNumbers(getMetadataRows(catalog, 'ducklake_table'), 'table_id')
  const tableId = pickByIndex(
    ids.filter((id) => hasInlinedDeletes(catalog, id)),
    target,
  )
  if (tableId === undefined) return []
  const sql = `
SELECT file_id, row_id
FROM {M}.${getInlinedDeleteTableName(tableId)}
WHERE begin_snapshot <= ${catalog.snapshotId}`
  return [buildUnorderedQuery(sql, 'inlined-deletes-read')]
}

/** Inserted or deleted rows. A count, table_changes() and table_deletions() read different columns. */
export const inlinedChanges: ClientQueryMaker = (catalog, { target, value }) => {
  const tables = listLiveRows(catalog, 'ducklake_table').flatMap((row) =>
    listInlinedTables(catalog, Number(row.table_id)),
  )
  const made = pickByIndex(tables, target)
  if (!made) return []
  const name = String(made.table_name)
  const { rowId, begin, end } = getSystemColumnNames(catalog.spec)
  const side = value % 2 === 0 ? begin : end
  const from = value % (catalog.snapshotId + 1)
  const names = listColumnNamesAtVersion(
    catalog,
    Number(made.table_id),
    Number(made.schema_version),
  )
  const forms = [
    [side, rowId],
    [side, rowId, ...names],
    [...names, rowId],
  ]
  const columns = pickByIndex(forms, Math.floor(value / 2)) ?? [side]
  const range = `
SELECT ${formatNumberedAliases(columns)}
FROM {M}.${name} inlined_data
WHERE inlined_data.${side} >= ${from} AND inlined_data.${side} <= ${catalog.snapshotId}`
  const count = `SELECT COUNT(*) AS ge_count FROM {M}.${name}`
  return [
    buildUnorderedQuery(range, 'inlined-changes'),
    buildSingleRowQuery(count, 'inlined-changes'),
  ]
}
