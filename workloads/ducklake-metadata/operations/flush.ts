import { allocateDataFile } from '../catalog/add-files.js'
import {
  type Catalog,
  type Change,
  filterRowsByIds,
  getMetadataRows,
  listLiveRows,
  type MetadataRow,
  pluckNumbers,
} from '../catalog/catalog.js'
import { listScalarColumns, type ScalarColumn } from '../catalog/columns.js'
import { addMetadataInserts, type Draft } from '../catalog/draft.js'
import {
  getInlinedDeleteTableName,
  getSystemColumnNames,
  getUserColumnKey,
  hasInlinedDeletes,
  listInlinedTables,
} from '../catalog/inlining.js'
import { mergeTableStats } from '../catalog/table-stats.js'
import { type OperationMaker, pickByIndex, requireLive } from '../operation.js'
import { buildSingleRowQuery, buildUnorderedQuery, type ClientQuery } from '../read.js'
import {
  buildDeletedPositionsQuery,
  buildFlushScanQuery,
  buildInlinedFileDeletesQuery,
} from '../reads/compaction.js'
import { buildSchemaVersionQuery } from '../reads/inlined.js'
import { probeInlinedDeletes, SUPERSEDED_TABLES } from '../reads/table-reads.js'
import { buildDeletedFromTableChange, type DeletedRows, writeDeleteFiles } from './delete-files.js'

/**
 * Flushes the inlined data of one table or, with `flag`, of all. Rows keep their snapshots, so the
 * files' `begin_snapshot` precedes the commit.
 */
export const flushInlined: OperationMaker = (catalog, { target, flag }) => {
  const full = pluckNumbers(listLiveRows(catalog, 'ducklake_table'), 'table_id').filter(
    (id) => hasRows(catalog, id) || listInlinedDeletes(catalog, id).length > 0,
  )
  const one = pickByIndex(full, target)
  if (one === undefined) return undefined
  const tables = flag ? full : [one]
  const until = catalog.snapshotId
  return {
    features: [
      ...(tables.some((id) => hasRows(catalog, id)) ? ['flush-inlined'] : []),
      ...(tables.some((id) => listInlinedDeletes(catalog, id).length > 0)
        ? ['flush-inlined-deletes']
        : []),
    ],
    applies: (newer) => tables.every((id) => requireLive('table', id)(newer)),
    prelude: (read) => tables.flatMap((id) => buildFlushPrelude(read, id)),
    aftermath: dropSuperseded,
    write: (draft) => writeFlush(draft, tables, until),
  }
}

function hasRows(catalog: Catalog, tableId: number): boolean {
  return listInlinedTables(catalog, tableId).some(
    (made) => listInlinedRows(catalog, made).length > 0,
  )
}

function listInlinedRows(catalog: Catalog, made: MetadataRow, until = catalog.snapshotId) {
  const rows = getMetadataRows(catalog, String(made.table_name))
  return rows.filter((row) => Number(row.begin_snapshot) <= until)
}

function listInlinedDeletes(catalog: Catalog, tableId: number): readonly MetadataRow[] {
  return getMetadataRows(catalog, getInlinedDeleteTableName(tableId))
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
  const sql = `\nDELETE FROM {M}.${table} WHERE ${getSystemColumnNames(catalog.spec).begin} <= ${until}\n`
  return { sql, effects: [{ kind: 'delete', table, rows: listInlinedRows(catalog, made, until) }] }
}

/** The queries of a flush, and the DELETEs that it sends before the commit, which a retry does not repeat. */
function buildFlushPrelude(catalog: Catalog, tableId: number): readonly ClientQuery[] {
  const perTable = listInlinedTables(catalog, tableId).flatMap((made) => {
    const count = listInlinedRows(catalog, made).length
    const positions = count > 0 ? [buildDeletedPositionsQuery(catalog, made, count)] : []
    const reads = [
      buildSchemaVersionQuery(tableId, made),
      buildFlushScanQuery(catalog, made),
      ...positions,
    ]
    return [...reads, deleteFlushedRows(catalog, made)]
  })
  const probed = [...perTable, probeInlinedDeletes(catalog, tableId)]
  if (!hasInlinedDeletes(catalog, tableId)) return probed
  const table = getInlinedDeleteTableName(tableId)
  const rows = listInlinedDeletes(catalog, tableId)
  const taken: Change = {
    sql: `\nDELETE FROM {M}.${table}\n`,
    effects: [{ kind: 'delete', table, rows }],
  }
  return [...probed, buildInlinedFileDeletesQuery(catalog, tableId), taken]
}

function writeFlush(draft: Draft, tables: readonly number[], until: number): void {
  const { base } = draft
  const lost = tables.flatMap((tableId) => writeTable(draft, tableId, until))
  for (const tableId of tables) {
    const ids = listInlinedDeletes(base, tableId).map((row) => row.file_id)
    const files = filterRowsByIds(getMetadataRows(base, 'ducklake_data_file'), 'data_file_id', ids)
    if (files.length > 0) draft.changes.push(buildDeletedFromTableChange(tableId, files))
    lost.push(...files.map((file) => summarizeInlinedDeletes(base, file)))
  }
  if (lost.length > 0) writeDeleteFiles(draft, lost)
  for (const id of tables) if (hasRows(base, id)) draft.changes.push({ kind: 'inline_flush', id })
}

/** Writes one file for each inlined table that has rows, because all rows of a file have the same schema version. */
function writeTable(draft: Draft, tableId: number, until: number): readonly DeletedRows[] {
  const made = listInlinedTables(draft.base, tableId)
  const full = made
    .map((one) => listInlinedRows(draft.base, one, until))
    .filter((rows) => rows.length > 0)
  const scalars = listScalarColumns(draft.base, tableId)
  const flushed = full.map((rows) => ({ file: buildFlushedFileRow(draft, tableId, rows), rows }))
  if (flushed.length > 0) {
    const dataFiles = flushed.map(({ file }) => file)
    const stats = flushed.flatMap(({ file, rows }) =>
      scalars.map((scalar) => buildFlushedStatsRow(draft.base, file, { scalar, rows })),
    )
    mergeTableStats(draft, { tableId, scalars, dataFiles, stats, areCounted: true })
    addMetadataInserts(draft, 'data', {
      ducklake_data_file: dataFiles,
      ducklake_file_column_stats: stats,
    })
  }
  for (const one of made)
    draft.statements.push({ section: 'flushes', ...deleteFlushedRows(draft.base, one, until) })
  return flushed.flatMap(({ file, rows }) => planDeletesForFlushedRows(file, rows))
}

function buildFlushedFileRow(
  draft: Draft,
  tableId: number,
  rows: readonly MetadataRow[],
): MetadataRow {
  const begins = pluckNumbers(rows, 'begin_snapshot')
  return {
    ...allocateDataFile(draft, { tableId, recordCount: rows.length }),
    begin_snapshot: Math.min(...begins),
    row_id_start: Math.min(...pluckNumbers(rows, 'row_id')),
    partial_max: Math.max(...begins),
  }
}

/** Statistics of the new file. Minimum and maximum are those of the whole table, which include its inlined rows. */
function buildFlushedStatsRow(
  catalog: Catalog,
  file: MetadataRow,
  of: { readonly scalar: ScalarColumn; readonly rows: readonly MetadataRow[] },
): MetadataRow {
  const { row, type } = of.scalar
  const count = type.uncounted ? 0 : of.rows.length
  const isNested = row.parent_column !== null
  const empty = of.rows.filter((one) => (one[getUserColumnKey(row)] ?? null) === null)
  const nulls = type.uncounted || isNested ? 0 : empty.length
  const ofTable = getMetadataRows(catalog, 'ducklake_table_column_stats').find(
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
function planDeletesForFlushedRows(
  file: MetadataRow,
  rows: readonly MetadataRow[],
): readonly DeletedRows[] {
  const ends = rows.flatMap((row) => (row.end_snapshot === null ? [] : [Number(row.end_snapshot)]))
  if (ends.length === 0) return []
  return [{ file, more: ends.length, begin: Math.min(...ends), partialMax: null }]
}

function summarizeInlinedDeletes(catalog: Catalog, file: MetadataRow): DeletedRows {
  const deletes = listInlinedDeletes(catalog, Number(file.table_id))
  const begins = pluckNumbers(
    filterRowsByIds(deletes, 'file_id', [file.data_file_id]),
    'begin_snapshot',
  )
  const [begin, partialMax] = [Math.min(...begins), Math.max(...begins)]
  return { file, more: begins.length, begin, partialMax }
}

/**
 * After a flush, and outside any transaction, the client drops inlined tables that are empty and
 * have a newer version.
 */
function dropSuperseded(catalog: Catalog): readonly ClientQuery[] {
  const all = getMetadataRows(catalog, 'ducklake_inlined_data_tables')
  const old = all.filter((row) =>
    all.some(
      (one) =>
        one.table_id === row.table_id && Number(one.schema_version) > Number(row.schema_version),
    ),
  )
  const counts = old.map((row) =>
    buildSingleRowQuery(`SELECT COUNT(*) AS ge_count FROM {M}.${String(row.table_name)};`),
  )
  const empty = old.filter((row) => getMetadataRows(catalog, String(row.table_name)).length === 0)
  const dropped: Change = {
    sql: empty.map(dropText).join(''),
    effects: empty.flatMap((row): Change['effects'] => [
      { kind: 'delete', table: 'ducklake_inlined_data_tables', rows: [row] },
      { kind: 'drop', table: String(row.table_name) },
    ]),
  }
  const versions = 'SELECT DISTINCT schema_version FROM {M}.ducklake_snapshot;'
  const drops =
    empty.length > 0 ? [dropped, buildUnorderedQuery(versions, 'superseded-dropped')] : []
  return [SUPERSEDED_TABLES, ...counts, ...drops]
}

function dropText({ table_id, schema_version, table_name }: MetadataRow): string {
  const where = `table_id=${table_id} AND schema_version=${schema_version}`
  return `DELETE FROM {M}.ducklake_inlined_data_tables WHERE ${where};DROP TABLE IF EXISTS {M}.${table_name};`
}
