import { isInternalError } from '../core/outcome.js'
import type { NodeState, StateContents, StateOptions } from '../core/state.js'
import { buildCatalogQuery, type CatalogEntry, parseCatalogRows } from './catalog-query.js'
import { isSinceDuckDB2 } from './duckdb/version.js'
import {
  buildObjectKey,
  buildUnavailableState,
  filterInScope,
  listUnexpectedObjects,
  mapObjects,
  type StateReading,
  selectTables,
  type WantedRows,
  withoutRows,
} from './state/state-objects.js'
import {
  decodeRowsAsText,
  hasCutRow,
  type RunQuery,
  readChecksums,
  readColumnSummaries,
  readRows,
  readShortCells,
  type StoredTable,
} from './state/table-contents.js'

export interface StateScope
  extends Pick<
    StateOptions,
    'expected' | 'volatileColumns' | 'isAfterFault' | 'missingCatalog' | 'tables'
  > {
  readonly schema: string
  /** Whether the plan may have created a macro. Reference and subject get the same value. */
  readonly mayHaveMacros: boolean
  /** The target's DuckDB version, if it is known. */
  readonly duckdb?: string
  /** Whether the state is compared with other nodes, which includes the volatile columns. */
  readonly isReplica?: boolean
}

/** The reference's rows are read before any mismatch is known, so only those of small tables are. */
export const SMALL_TABLE_ROWS_MAX = 1_000

const NEWER_CATALOG = /parent_schema_oid|duckdb_triggers/

/** Reads a scope's state on a single node, with the rows of those small tables that are not as expected. */
export async function readState(
  node: string,
  scope: StateScope,
  run: RunQuery,
): Promise<NodeState> {
  let hasFailed = false
  const { state, withRows } = await readDigests(node, scope, async (sql) => {
    const outcome = await run(sql)
    hasFailed ||= isInternalError(outcome)
    return outcome
  })
  const wrong = listUnexpectedObjects(state, scope.expected ?? 'unknown')
  const read = await withRows({ keys: wrong && new Set(wrong), rowsMax: SMALL_TABLE_ROWS_MAX })
  return hasFailed && read.kind === 'state' ? { ...read, isPartial: true } : read
}

/**
 * Reads a scope's state on one node with two queries. Both start with SELECT, because a server may
 * classify a statement by its first word.
 */
export async function readDigests(
  node: string,
  scope: StateScope,
  run: RunQuery,
): Promise<StateReading> {
  const { schema, isReplica, volatileColumns = [] } = scope
  const readCatalog = async (name: string) => {
    const outcome = await run(buildCatalogQuery(name, scope))
    // A node may run an older version than the one that was asked. What it lacks then shows as missing.
    const mayBeOlder =
      outcome.kind === 'error' &&
      (NEWER_CATALOG.test(outcome.message) ||
        /^(?:parser|not-implemented)$/.test(outcome.errorClass)) &&
      isSinceDuckDB2(scope.duckdb)
    return mayBeOlder ? run(buildCatalogQuery(name, { ...scope, duckdb: undefined })) : outcome
  }
  const catalog = await readCatalog(schema)
  if (catalog.kind !== 'rows')
    return withoutRows(buildUnavailableState(node, 'the catalog could not be read', catalog))
  // Older DuckLake clients list their catalog database, which contains paths and timestamps.
  const all = filterInScope(schema, parseCatalogRows(decodeRowsAsText(catalog))).filter(
    ({ database }) => !database.startsWith('__ducklake_metadata_'),
  )
  const whole = selectTables(listTables(all), scope.tables)
  const definitions = scope.tables ? [] : dropViewColumns(all, whole)
  const stable = whole.map((table) => omitColumns(table, volatileColumns))
  const tables = [...new Set([...stable, ...(isReplica ? whole : [])])]
  const sums = tables.length > 0 ? await readChecksums(schema, tables, run) : undefined
  if (sums && sums.kind !== 'rows')
    return withoutRows(buildUnavailableState(node, 'the tables could not be read', sums))
  // Some endpoints send an empty string as NULL.
  const digests = new Map(
    sums?.rows.map(([index, count, sum]) => [tables[Number(index)], `${count} rows ${sum ?? ''}`]),
  )
  const addDigests = (some: readonly StoredTable[], like = some): readonly StoredTable[] =>
    some.flatMap((table, at) => {
      const definition = digests.get(like[at])
      return definition === undefined ? [] : [{ ...table, kind: 'rows', definition }]
    })
  const toContents = async (
    some: readonly StoredTable[],
    wanted?: WantedRows,
  ): Promise<StateContents> => {
    const contents = addDigests(some)
    const objects = mapObjects(schema, [...definitions, ...contents])
    return wanted
      ? { objects, ...(await readWantedRows(contents, { ...wanted, schema }, run)) }
      : { objects }
  }
  // The digests omit the volatile columns, so these tables are read even if the digests are right.
  const volatile = addDigests(whole, stable).filter(({ columns }) =>
    columns.some(({ name }) => volatileColumns.includes(name.toLowerCase())),
  )
  const toState = async (wanted?: WantedRows): Promise<NodeState> => {
    const contents = await toContents(stable, wanted)
    return {
      node,
      kind: 'state',
      ...contents,
      ...(wanted && (await readVolatileTables(volatile, { ...contents, schema }, run))),
      ...(tables.length > stable.length && { replica: await toContents(whole, wanted) }),
    }
  }
  return { state: await toState(), withRows: toState }
}

/** Reads tables whose `definition` is their digest, and returns the results by their keys. */
async function readByKey<Result>(
  read: (
    scope: string,
    tables: readonly StoredTable[],
    run: RunQuery,
  ) => Promise<readonly Result[]>,
  tables: readonly StoredTable[],
  { schema, run }: { readonly schema: string; readonly run: RunQuery },
): Promise<ReadonlyMap<string, Result>> {
  const all = await read(schema, tables, run)
  return new Map(all.map((one, at) => [buildObjectKey(schema, tables[at] as StoredTable), one]))
}

function countRows({ definition }: StoredTable): number {
  return Number.parseInt(definition, 10)
}

async function readVolatileTables(
  all: readonly StoredTable[],
  { schema, columnBounds = new Map() }: StateContents & { readonly schema: string },
  run: RunQuery,
): Promise<Pick<StateContents, 'volatileTables' | 'columnBounds'>> {
  if (all.length === 0) return {}
  const small = all.filter((one) => countRows(one) > 0 && countRows(one) <= SMALL_TABLE_ROWS_MAX)
  const large = all.filter((one) => countRows(one) > SMALL_TABLE_ROWS_MAX && one.columns.length > 0)
  const summaries = [...(await readByKey(readColumnSummaries, large, { schema, run }))]
  return {
    volatileTables: await readByKey(readShortCells, small, { schema, run }),
    columnBounds: new Map([
      ...columnBounds,
      ...summaries.map(([key, { bounds }]) => [key, bounds] as const),
    ]),
  }
}

async function readWantedRows(
  contents: readonly StoredTable[],
  { schema, keys, rowsMax }: WantedRows & { readonly schema: string },
  run: RunQuery,
): Promise<Omit<StateContents, 'objects'>> {
  const toKey = (table: StoredTable) => buildObjectKey(schema, table)
  const wanted = contents.filter((one) => countRows(one) > 0 && (keys?.has(toKey(one)) ?? true))
  const small = wanted.filter((table) => countRows(table) <= rowsMax)
  const tables = await readByKey(readRows, small, { schema, run })
  const large = wanted.filter((table) => {
    const rows = tables.get(toKey(table))
    const isLarge = countRows(table) > SMALL_TABLE_ROWS_MAX || (rows && hasCutRow(rows))
    return isLarge && table.columns.length > 0
  })
  if (large.length === 0) return { tables }
  const summaries = [...(await readByKey(readColumnSummaries, large, { schema, run }))]
  return {
    tables,
    columnSums: new Map(summaries.map(([key, { sums }]) => [key, sums])),
    columnBounds: new Map(summaries.map(([key, { bounds }]) => [key, bounds])),
  }
}

function listTables(all: readonly CatalogEntry[]): readonly StoredTable[] {
  const stored = new Map(
    all.flatMap((one) => (one.columns ? [[buildQualifiedNameKey(one), one.columns]] : [])),
  )
  return all
    .filter((entry) => entry.kind === 'table')
    .map((entry) => ({ ...entry, columns: stored.get(buildQualifiedNameKey(entry)) ?? [] }))
}

/** Returns the same object if the table has none of these columns. */
function omitColumns(table: StoredTable, names: readonly string[]): StoredTable {
  const columns = table.columns.filter(({ name }) => !names.includes(name.toLowerCase()))
  return columns.length === table.columns.length ? table : { ...table, columns }
}

/**
 * Drops the columns of views. They follow from the view's SQL, and a node knows them only after the
 * view was used.
 */
export function dropViewColumns(
  entries: readonly CatalogEntry[],
  tables: readonly CatalogEntry[],
): readonly CatalogEntry[] {
  const tableKeys = new Set(tables.map(buildQualifiedNameKey))
  return entries.filter(
    (entry) => entry.kind !== 'columns' || tableKeys.has(buildQualifiedNameKey(entry)),
  )
}

function buildQualifiedNameKey({ database, schema, name }: CatalogEntry): string {
  return JSON.stringify([database, schema, name])
}
