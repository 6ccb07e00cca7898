import type { Outcome } from '../../core/outcome.js'
import type { Profile } from '../../core/profile.js'
import type { ServerFacts } from '../../core/server-facts.js'
import { extractDuckDBVersion } from '../duckdb/version.js'
import { ANY_CELL, readShapedRows, readShapedValue } from '../result-shape.js'

/** The DuckDB embedded in an endpoint, as far as the endpoint reports it. */
export interface EmbeddedDuckDB {
  /** Such as `1.4.4`, or `1.6.0-dev123` for a build between two releases. */
  readonly version: string
  /**
   * The file's storage version, such as `v1.0.0`, which determines the supported types. Undefined
   * for an in-memory database.
   */
  readonly storage?: string
}

type Query = (sql: string) => Promise<Outcome>

interface KnownFacts {
  /** The endpoint's result for `SELECT version()`, which may name a PostgreSQL version. */
  readonly versionText: string
  readonly profile: Profile
  readonly overrides?: ServerFacts
}

export async function detectEmbeddedDuckDB(
  query: Query,
  { versionText, profile, overrides = {} }: KnownFacts,
): Promise<EmbeddedDuckDB | undefined> {
  const hasCatalog = profile.capabilities.has('duckdb-catalog')
  const version =
    overrides.duckdb ?? (hasCatalog ? await detectDuckDBVersion(query, versionText) : undefined)
  if (version === undefined) return undefined
  if (overrides.storage && overrides.storage !== 'file') return { version }
  const detected = hasCatalog ? findStorageVersion(await query(DATABASES)) : undefined
  return { version, storage: overrides.storageVersion ?? detected }
}

/** The space keeps a server from mistaking this for a call of `version()`, and the second column shows if it does. */
const LIBRARY = 'SELECT library_version, source_id FROM pragma_version( )'

/** Asks the library itself. Falls back to `versionText`, the result of `SELECT version()`, which a server may hard-code. */
export async function detectDuckDBVersion(
  query: Query,
  versionText: string,
): Promise<string | undefined> {
  const library = readShapedValue(await query(LIBRARY), /^v?\d+\.\d+\.\d\S*$/, ANY_CELL)
  return extractDuckDBVersion(library ?? versionText)
}

const DATABASES = `SELECT coalesce(database_name = current_database(), false)::INTEGER, path, tags['storage_version']
FROM duckdb_databases() WHERE NOT internal AND type = 'duckdb'`

/** The storage version of the current database, or of the only database if the server renames it. */
function findStorageVersion(databases: Outcome): string | undefined {
  const rows = readShapedRows(databases, [/^[01]$/, ANY_CELL, ANY_CELL]) ?? []
  const current =
    rows.find(([isCurrent]) => isCurrent === '1') ?? (rows.length === 1 ? rows[0] : undefined)
  const [, path, storage] = current ?? []
  return path ? /v\d+\.\d+\.\d+/.exec(storage ?? '')?.[0] : undefined
}
