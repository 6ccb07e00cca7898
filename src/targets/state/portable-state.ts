import { describeMissingCapabilities } from '../../core/missing-capabilities.js'
import { shortHash } from '../../core/short-hash.js'
import type { NodeState, StateOptions, StateUnavailable, TableRows } from '../../core/state.js'
import { quoteIdentifier, quoteString } from '../../sql/identifiers.js'
import { type CatalogEntry, parseCatalogRows } from '../catalog-query.js'
import { isInScope } from '../own-names.js'
import { dropViewColumns } from '../state-queries.js'
import { buildPostgresCatalogQuery, buildStandardCatalogQuery } from './portable-catalog.js'
import {
  buildObjectKey,
  buildUnavailableState,
  filterInScope,
  mapObjects,
  selectTables,
} from './state-objects.js'
import { decodeRowsAsText, type RunQuery } from './table-contents.js'

/** A larger table is hashed by the server, and a finding does not show its rows. */
export const REPLICA_ROWS_MAX = 10_000
const DIGEST_DIGITS = 32

export interface PortableScope extends Pick<StateOptions, 'tables'> {
  readonly schema: string
  readonly isPostgres: boolean
}

export function buildNoCatalogState(node: string): StateUnavailable {
  return { node, kind: 'unavailable', reason: describeMissingCapabilities(['duckdb-catalog']) }
}

/** Reads a node without DuckDB's catalog functions. The result is comparable only with nodes of the same kind. */
export async function readPortableState(
  node: string,
  scope: PortableScope,
  run: RunQuery,
): Promise<NodeState> {
  const { schema, isPostgres } = scope
  const catalog = await run(
    (isPostgres ? buildPostgresCatalogQuery : buildStandardCatalogQuery)(schema),
  )
  if (catalog.kind !== 'rows')
    return buildUnavailableState(node, 'the catalog could not be read', catalog)
  const all = filterInScope(schema, parseCatalogRows(decodeRowsAsText(catalog)))
  const stored = selectTables(all, scope.tables).filter(({ kind }) => kind === 'table')
  const entries = scope.tables ? [] : [...dropViewColumns(all, stored)]
  const tables = new Map<string, TableRows>()
  for (const table of stored) {
    const name = quoteTableName(table, schema)
    const first = await run(`SELECT * FROM ${name} LIMIT ${REPLICA_ROWS_MAX + 1}`)
    const isLarge = first.kind === 'rows' && first.rows.length > REPLICA_ROWS_MAX
    const found = isLarge ? await run(buildChecksumQuery(name, scope)) : first
    if (found.kind !== 'rows')
      return buildUnavailableState(node, 'the tables could not be read', found)
    const rows = found.rows.map((row) =>
      row.map((cell) => cell?.replaceAll(schema, '${schema}') ?? null),
    )
    const digest = shortHash(
      rows
        .map((row) => JSON.stringify(row))
        .sort()
        .join(),
      DIGEST_DIGITS,
    )
    const entry = {
      ...table,
      kind: 'rows',
      definition: `${isLarge ? rows[0]?.[0] : rows.length} rows ${digest}`,
    }
    entries.push(entry)
    if (!isLarge)
      tables.set(buildObjectKey(schema, entry), {
        columns: found.columns.map((one) => one.name),
        rows,
      })
  }
  return { ...buildNoCatalogState(node), replica: { objects: mapObjects(schema, entries), tables } }
}

/** Omits the default database, which some servers do not accept under the name that their catalog reports. */
export function quoteTableName(
  { database, schema, name }: Pick<CatalogEntry, 'database' | 'schema' | 'name'>,
  scope: string,
): string {
  return [isInScope(database, scope) ? database : '', schema, name]
    .filter(Boolean)
    .map(quoteIdentifier)
    .join('.')
}

export function buildChecksumQuery(table: string, { schema, isPostgres }: PortableScope): string {
  const hex = `substr(md5(replace(CAST(goldeneye_row AS VARCHAR), ${quoteString(schema)}, '')), 1, 15)`
  const number = isPostgres ? `('x' || ${hex})::BIT(60)::BIGINT` : `CAST('0x' || ${hex} AS BIGINT)`
  return `SELECT CAST(count(*) AS VARCHAR), CAST(sum(${number}) AS VARCHAR) FROM ${table} AS goldeneye_row`
}
