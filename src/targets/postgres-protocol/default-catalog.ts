import { UsageError } from '../../core/errors.js'
import type { Outcome } from '../../core/outcome.js'
import type { StorageKind } from '../../core/server-facts.js'
import { quoteShellWord } from '../../core/shell-word.js'
import { quoteIdentifier } from '../../sql/identifiers.js'
import { ANY_CELL, readShapedRows, readShapedValue, TEXT_CELL } from '../result-shape.js'
import { ScopeSchemas } from '../scope-schemas.js'

type Query = (sql: string) => Promise<Outcome>

/** A database in which the server may put the schemas of a case. */
export interface Catalog {
  readonly name: string
  readonly storage: StorageKind | 'unknown'
}

const DATABASES = 'SELECT database_name, type, path FROM duckdb_databases() WHERE NOT internal'
/** Every lake has this macro. PostgreSQL, where a user's function could have its name, rejects the syntax. */
const SNAPSHOTS = 'FROM snapshots() SELECT snapshot_id LIMIT 0'

/**
 * Finds the candidates for the default catalog without writing anything. Servers rewrite `current_database()`, so
 * DuckDB's own search path decides. If that cannot be read, every attached database is a candidate.
 * `asked` is the database in the URL: a server may move the session there later.
 */
export async function findDefaultCatalogs(
  query: Query,
  asked?: string,
): Promise<readonly Catalog[]> {
  const all = await listCatalogs(query, DATABASES)
  if (all.length === 0) {
    const current = readShapedValue(await query('SELECT current_database()'), TEXT_CELL)
    const snapshots = await query(SNAPSHOTS)
    const isLake = snapshots.kind === 'rows' && snapshots.columns[0]?.name === 'snapshot_id'
    if (isLake) return [{ name: current ?? asked ?? '', storage: 'ducklake' }]
    return [...new Set([current, asked])].flatMap((name) =>
      name ? { name, storage: 'unknown' } : [],
    )
  }
  if (all.length === 1) return all
  const searched = await listCatalogs(
    query,
    `${DATABASES} AND in_search_path(database_name, 'main')`,
  )
  const names = new Set([asked, ...searched.map(({ name }) => name)])
  return searched.length === 0 ? all : all.filter(({ name }) => names.has(name))
}

async function listCatalogs(query: Query, sql: string): Promise<readonly Catalog[]> {
  const found = await query(sql)
  // A sign of a lake counts even in a malformed result, because ignoring it would allow writes.
  const hasLake = found.kind === 'rows' && found.rows.some(([, type]) => type === 'ducklake')
  const rows = hasLake ? found.rows : readShapedRows(found, [TEXT_CELL, /^[a-z][\w-]*$/i, ANY_CELL])
  return (rows ?? []).map(([name, type, path]) => ({
    name: name ?? '',
    storage: type === 'ducklake' ? type : path ? 'file' : 'memory',
  }))
}

/** BoilStream turns every table in such a database into a topic that it streams to consumers. */
const STREAM_DATABASE = /__stream$/

/** Throws UsageError if dropping a case's schema would not undo the case, or if `scratch` names the wrong database. */
export function verifyCatalogs(
  address: string,
  catalogs: readonly Catalog[],
  scratch?: string,
): void {
  const names = catalogs.map(({ name }) => name)
  if (scratch !== undefined && !names.includes(scratch))
    throw new UsageError(
      `--scratch must name the default catalog of ${address}: expected ${names.join(' or ')}, got ${scratch}.`,
      'Check that this is the right server, and that its database is disposable.',
    )
  for (const { name, storage } of catalogs) {
    const refusal = `goldeneye will not create objects in the database ${name} on ${address}`
    if (STREAM_DATABASE.test(name))
      throw new UsageError(
        `${refusal}: every table in it becomes a stream that other systems consume.`,
        `Use a different database in the URL, such as /memory, or pass --unprotected ${name}.`,
      )
    if (storage === 'ducklake' && name !== scratch)
      throw new UsageError(
        `${refusal}: it is a DuckLake, and a run would leave snapshots and data files in it.`,
        `If the lake is disposable, add --scratch ${quoteShellWord(name)}. Otherwise connect to a database that is not a lake, such as /memory.`,
      )
  }
}

/** Finds the candidate that receives a new schema. This writes, so call verifyCatalogs first. */
export async function narrowCatalogs(
  catalogs: readonly Catalog[],
  schema: string,
  query: Query,
): Promise<readonly Catalog[]> {
  if (catalogs.filter(({ storage }) => storage !== 'unknown').length < 2) return catalogs
  const schemas = new ScopeSchemas()
  await schemas.create(schema, query)
  const home = await schemas.databaseOf(schema, '', query)
  await query(`DROP SCHEMA IF EXISTS ${quoteIdentifier(schema)}`)
  const found = catalogs.filter(({ name }) => name === home)
  return found.length > 0 ? found : catalogs
}

export function mayBeFile({ storage }: Catalog): boolean {
  return storage === 'file' || storage === 'unknown'
}
