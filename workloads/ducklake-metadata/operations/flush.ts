import { newDataFile } from '../catalog/add-files.js'
import {
  type Catalog,
  type Change,
  idsIn,
  liveRows,
  type MetadataRow,
  rowsOf,
  withIds,
} from '../catalog/catalog.js'
import { type ScalarColumn, scalarsOf } from '../catalog/columns.js'
import { type Draft, insert } from '../catalog/draft.js'
import {
  cellKey,
  hasInlinedDeletes,
  inlinedDeleteTable,
  inlinedTablesOf,
  systemColumns,
} from '../catalog/inlining.js'
import { mergeTableStats } from '../catalog/table-stats.js'
import { choose, type OperationMaker, requireLive } from '../operation.js'
import { bag, type ClientQuery, oneRow } from '../read.js'
import {
  deletedPositions,
  flushScan,
  inlinedFileDeletes,
  SUPERSEDED_TABLES,
} from '../reads/compaction.js'
import { schemaVersion } from '../reads/inlined.js'
import { probeInlinedDeletes } from '../reads/table-reads.js'
import { type DeletedRows, deletedFrom, writeDeleteFiles } from './delete-files.js'

/**
 * Flushes the inlined data of one table or, with `flag`, of all. Rows keep their snapshots, so the
 * files' `begin_snapshot` precedes the commit.
 */
export const flushInlined: OperationMaker = (catalog, { target, flag }) => {
  const full = idsIn(liveRows(catalog, 'ducklake_table'), 'table_id').filter(
    (id) => hasRows(catalog, id) || deletesOf(catalog, id).length > 0,
  )
  const one = choose(full, target)
  if (one === undefined) return undefined
  const tables = flag ? full : [one]
  const until = catalog.snapshotId
  return {
    features: [
      ...(tables.some((id) => hasRows(catalog, id)) ? ['flush-inlined'] : []),
      ...(tables.some((id) => deletesOf(catalog, id).length > 0) ? ['flush-inlined-deletes'] : []),
    ],
    applies: (newer) => tables.every((id) => requireLive('table', id)(newer)),
    prelude: (read) => tables.flatMap((id) => preludeOf(read, id)),
    aftermath: dropSuperseded,
    write: (draft) => writeFlush(draft, tables, until),
  }
}

function hasRows(catalog: Catalog, tableId: number): boolean {
  return inlinedTablesOf(catalog, tableId).some((made) => listInlinedRows(catalog, made).length > 0)
}

function listInlinedRows(catalog: Catalog, made: MetadataRow, until = catalog.snapshotId) {
  const rows = rowsOf(catalog, String(made.table_name))
  return rows.filter((row) => Number(row.begin_snapshot) <= until)
}

function deletesOf(catalog: Catalog, tableId: number): readonly MetadataRow[] {
  return rowsOf(catalog, inlinedDeleteTable(tableId))
}

/**
 * Deletes the flushed rows from the catalog. The client does this before the commit, and again as
 * part of it.
 */
function deleteFlushedRows(
  catalog: Catalog,
  made: MetadataRow,
  until = catalog.snapshotId,
): Change {
  const table = String(made.table_name)
  const sql = `\nDELETE FROM {M}.${table} WHERE ${systemColumns(catalog.spec).begin} <= ${until}\n`
  return { sql, effects: [{ kind: 'delete', table, rows: listInlinedRows(catalog, made, until) }] }
}

/** The queries of a flush, and the DELETEs that it sends before the commit, which a retry does not repeat. */
function preludeOf(catalog: Catalog, tableId: number): readonly ClientQuery[] {
  const perTable = inlinedTablesOf(catalog, tableId).flatMap((made) => {
    const count = listInlinedRows(catalog, made).length
    const positions = count > 0 ? [deletedPositions(catalog, made, count)] : []
    const reads = [schemaVersion(tableId, made), flushScan(catalog, made), ...positions]
    return [...reads, deleteFlushedRows(catalog, made)]
  })
  const probed = [...perTable, probeInlinedDeletes(catalog, tableId)]
  if (!hasInlinedDeletes(catalog, tableId)) return probed
  const table = inlinedDeleteTable(tableId)
  const rows = deletesOf(catalog, tableId)
  const taken: Change = {
    sql: `\nDELETE FROM {M}.${table}\n`,
    effects: [{ kind: 'delete', table, rows }],
  }
  return [...probed, inlinedFileDeletes(catalog, tableId), taken]
}

function writeFlush(draft: Draft, tables: readonly number[], until: number): void {
  const { base } = draft
  const lost = tables.flatMap((tableId) => writeTable(draft, tableId, until))
  for (const tableId of tables) {
    const ids = deletesOf(base, tableId).map((row) => row.file_id)
    const files = withIds(rowsOf(base, 'ducklake_data_file'), 'data_file_id', ids)
    if (files.length > 0) draft.changes.push(deletedFrom(tableId, files))
    lost.push(...files.map((file) => deletesFromInlinedDeletes(base, file)))
  }
  if (lost.length > 0) writeDeleteFiles(draft, lost)
  for (const id of tables) if (hasRows(base, id)) draft.changes.push({ kind: 'inline_flush', id })
}

/** Writes one file for each inlined table that has rows, because all rows of a file have the same schema version. */
function writeTable(draft: Draft, tableId: number, until: number): readonly DeletedRows[] {
  const made = inlinedTablesOf(draft.base, tableId)
  const full = made
    .map((one) => listInlinedRows(draft.base, one, until))
    .filter((rows) => rows.length > 0)
  const scalars = scalarsOf(draft.base, tableId)
  const flushed = full.map((rows) => ({ file: flushedFile(draft, tableId, rows), rows }))
  if (flushed.length > 0) {
    const dataFiles = flushed.map(({ file }) => file)
    const stats = flushed.flatMap(({ file, rows }) =>
      scalars.map((scalar) => statsRow(draft.base, file, { scalar, rows })),
    )
    mergeTableStats(draft, { tableId, scalars, dataFiles, stats, areCounted: true })
    insert(draft, 'data', { ducklake_data_file: dataFiles, ducklake_file_column_stats: stats })
  }
  for (const one of made)
    draft.statements.push({ section: 'flushes', ...deleteFlushedRows(draft.base, one, until) })
  return flushed.flatMap(({ file, rows }) => deletesOfFlushedRows(file, rows))
}

function flushedFile(draft: Draft, tableId: number, rows: readonly MetadataRow[]): MetadataRow {
  const begins = idsIn(rows, 'begin_snapshot')
  return {
    ...newDataFile(draft, { tableId, recordCount: rows.length }),
    begin_snapshot: Math.min(...begins),
    row_id_start: Math.min(...idsIn(rows, 'row_id')),
    partial_max: Math.max(...begins),
  }
}

/** Statistics of the new file. Minimum and maximum are those of the whole table, which include its inlined rows. */
function statsRow(
  catalog: Catalog,
  file: MetadataRow,
  of: { readonly scalar: ScalarColumn; readonly rows: readonly MetadataRow[] },
): MetadataRow {
  const { row, type } = of.scalar
  const count = type.uncounted ? 0 : of.rows.length
  const isNested = row.parent_column !== null
  const empty = of.rows.filter((one) => (one[cellKey(row)] ?? null) === null)
  const nulls = type.uncounted || isNested ? 0 : empty.length
  const ofTable = rowsOf(catalog, 'ducklake_table_column_stats').find(
    (one) => one.table_id === file.table_id && one.column_id === row.column_id,
  )
  const bounds = { min_value: ofTable?.min_value ?? null, max_value: ofTable?.max_value ?? null }
  return {
    data_file_id: Number(file.data_file_id),
    table_id: Number(file.table_id),
    column_id: Number(row.column_id),
    column_size_bytes: type.uncounted ? 0 : 25 + count,
    value_count: count - nulls,
    null_count: nulls,
    ...(count > nulls && bounds),
    contains_nan: type.hasNan ? ofTable?.contains_nan === true : null,
  }
}

/**
 * The delete file that a flushed file needs right away, for rows that were deleted while they were
 * inlined.
 */
function deletesOfFlushedRows(
  file: MetadataRow,
  rows: readonly MetadataRow[],
): readonly DeletedRows[] {
  const ends = rows.flatMap((row) => (row.end_snapshot === null ? [] : [Number(row.end_snapshot)]))
  if (ends.length === 0) return []
  return [{ file, more: ends.length, begin: Math.min(...ends), partialMax: null }]
}

function deletesFromInlinedDeletes(catalog: Catalog, file: MetadataRow): DeletedRows {
  const deletes = deletesOf(catalog, Number(file.table_id))
  const begins = idsIn(withIds(deletes, 'file_id', [file.data_file_id]), 'begin_snapshot')
  const [begin, partialMax] = [Math.min(...begins), Math.max(...begins)]
  return { file, more: begins.length, begin, partialMax }
}

/**
 * After a flush, and outside any transaction, the client drops inlined tables that are empty and
 * have a newer version.
 */
function dropSuperseded(catalog: Catalog): readonly ClientQuery[] {
  const all = rowsOf(catalog, 'ducklake_inlined_data_tables')
  const old = all.filter((row) =>
    all.some(
      (one) =>
        one.table_id === row.table_id && Number(one.schema_version) > Number(row.schema_version),
    ),
  )
  const counts = old.map((row) =>
    oneRow(`SELECT COUNT(*) AS ge_count FROM {M}.${String(row.table_name)};`),
  )
  const empty = old.filter((row) => rowsOf(catalog, String(row.table_name)).length === 0)
  const dropped: Change = {
    sql: empty.map(dropText).join(''),
    effects: empty.flatMap((row): Change['effects'] => [
      { kind: 'delete', table: 'ducklake_inlined_data_tables', rows: [row] },
      { kind: 'drop', table: String(row.table_name) },
    ]),
  }
  const versions = 'SELECT DISTINCT schema_version FROM {M}.ducklake_snapshot;'
  const drops = empty.length > 0 ? [dropped, bag(versions, 'superseded-dropped')] : []
  return [SUPERSEDED_TABLES, ...counts, ...drops]
}

function dropText({ table_id, schema_version, table_name }: MetadataRow): string {
  const where = `table_id=${table_id} AND schema_version=${schema_version}`
  return `DELETE FROM {M}.ducklake_inlined_data_tables WHERE ${where};DROP TABLE IF EXISTS {M}.${table_name};`
}
