import { type Catalog, idsIn, liveRows, type MetadataRow, rowsOf } from '../catalog/catalog.js'
import { liveColumns, rootsOf } from '../catalog/columns.js'
import {
  hasInlinedDeletes,
  inlinedDeleteTable,
  inlinedTablesOf,
  systemColumns,
} from '../catalog/inlining.js'
import { optionallyQuoted } from '../catalog/value.js'
import { choose } from '../operation.js'
import { bag, type ClientQuery, type ClientQueryMaker, oneRow, ordered, visible } from '../read.js'

/** `id AS col1, row_id AS col2` */
export function listed(columns: readonly string[]): string {
  return columns.map((column, i) => `${column} AS col${i + 1}`).join(', ')
}

/** The names of a table's columns at a schema version, as its inlined table has them. */
export function namesAt(catalog: Catalog, tableId: number, schemaVersion: number): string[] {
  const born = findVersionStart(catalog, tableId, schemaVersion)
  const versions = rowsOf(catalog, 'ducklake_column').filter(
    (row) =>
      row.table_id === tableId &&
      Number(row.begin_snapshot) <= born &&
      (row.end_snapshot === null || Number(row.end_snapshot) > born),
  )
  const ordered = [...versions].sort((a, b) => Number(a.column_order) - Number(b.column_order))
  return rootsOf(ordered).map((row) => optionallyQuoted(String(row.column_name)))
}

/**
 * The snapshot at which a schema version began. Falls back to the newest snapshot if the table has
 * no row for such a version.
 */
function findVersionStart(catalog: Catalog, tableId: number, schemaVersion: number): number {
  const version = rowsOf(catalog, 'ducklake_schema_versions').findLast(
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
  const newest = liveRows(catalog, 'ducklake_table').flatMap((row) =>
    inlinedTablesOf(catalog, Number(row.table_id)).slice(-1),
  )
  const made = choose(newest, target)
  if (!made) return []
  const tableId = Number(made.table_id)
  const names = rootsOf(liveColumns(catalog, tableId)).map((row) =>
    optionallyQuoted(String(row.column_name)),
  )
  const system = systemColumns(catalog.spec)
  const select = choose(SELECTIONS, value)
  const version = value % 4 === 0 ? value % (catalog.snapshotId + 1) : catalog.snapshotId
  const rows = `
SELECT ${listed(select?.(names, system.rowId) ?? names)}
FROM {M}.${String(made.table_name)} inlined_data
WHERE ${visible(version, '', system)}
ORDER BY ${system.rowId};`
  return [schemaVersion(tableId, made), newestTable(tableId), ordered(rows, 'inlined-scan')]
}

export function schemaVersion(tableId: number, made: MetadataRow): ClientQuery {
  const sql = `
SELECT begin_snapshot
FROM {M}.ducklake_schema_versions
WHERE table_id = ${tableId} AND schema_version = ${Number(made.schema_version)}`
  return bag(sql, 'schema-version')
}

function newestTable(tableId: number): ClientQuery {
  const sql = `
SELECT table_name, schema_version
FROM {M}.ducklake_inlined_data_tables
WHERE table_id = ${tableId} AND schema_version = (
	SELECT MAX(schema_version)
	FROM {M}.ducklake_inlined_data_tables
	WHERE table_id = ${tableId});`
  return bag(sql, 'inlined-scan')
}

/** Reads the inlined deletes of data files, if a client has created their table. */
export const inlinedDeletes: ClientQueryMaker = (catalog, { target }) => {
  const ids = idsIn(rowsOf(catalog, 'ducklake_table'), 'table_id')
  const tableId = choose(
    ids.filter((id) => hasInlinedDeletes(catalog, id)),
    target,
  )
  if (tableId === undefined) return []
  const sql = `
SELECT file_id, row_id
FROM {M}.${inlinedDeleteTable(tableId)}
WHERE begin_snapshot <= ${catalog.snapshotId}`
  return [bag(sql, 'inlined-deletes-read')]
}

/** Inserted or deleted rows. A count, table_changes() and table_deletions() read different columns. */
export const inlinedChanges: ClientQueryMaker = (catalog, { target, value }) => {
  const tables = liveRows(catalog, 'ducklake_table').flatMap((row) =>
    inlinedTablesOf(catalog, Number(row.table_id)),
  )
  const made = choose(tables, target)
  if (!made) return []
  const name = String(made.table_name)
  const { rowId, begin, end } = systemColumns(catalog.spec)
  const side = value % 2 === 0 ? begin : end
  const from = value % (catalog.snapshotId + 1)
  const names = namesAt(catalog, Number(made.table_id), Number(made.schema_version))
  const forms = [
    [side, rowId],
    [side, rowId, ...names],
    [...names, rowId],
  ]
  const columns = choose(forms, Math.floor(value / 2)) ?? [side]
  const range = `
SELECT ${listed(columns)}
FROM {M}.${name} inlined_data
WHERE inlined_data.${side} >= ${from} AND inlined_data.${side} <= ${catalog.snapshotId}`
  const count = `SELECT COUNT(*) AS ge_count FROM {M}.${name}`
  return [bag(range, 'inlined-changes'), oneRow(count, 'inlined-changes')]
}
