import type { Outcome } from '../../model/outcome.js'
import type { Profile } from '../../model/profile.js'
import { extractDuckDBVersion } from '../duckdb/version.js'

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

/**
 * `said` is the endpoint's result for `SELECT version()`. Some endpoints report a PostgreSQL
 * version there.
 */
export async function detectEmbeddedDuckDB(
  query: (sql: string) => Promise<Outcome>,
  { said, profile }: { readonly said: string; readonly profile: Profile },
): Promise<EmbeddedDuckDB | undefined> {
  if (!profile.capabilities.has('duckdb-catalog')) return undefined
  const library = await query('SELECT library_version FROM pragma_version()')
  const version =
    extractDuckDBVersion(getRowsOrEmpty(library)[0]?.[0] ?? '') ?? extractDuckDBVersion(said)
  if (version === undefined) return undefined
  return { version, storage: findStorageVersion(await query(DATABASES)) }
}

const DATABASES = `SELECT coalesce(database_name = current_database(), false)::INTEGER, path, tags['storage_version']
FROM duckdb_databases() WHERE NOT internal AND type = 'duckdb'`

/** The storage version of the current database, or of the only database if the server renames it. */
function findStorageVersion(databases: Outcome): string | undefined {
  const rows = getRowsOrEmpty(databases)
  const current =
    rows.find(([isCurrent]) => isCurrent === '1') ?? (rows.length === 1 ? rows[0] : undefined)
  const [, path, storage] = current ?? []
  return path ? /v\d+\.\d+\.\d+/.exec(storage ?? '')?.[0] : undefined
}

function getRowsOrEmpty(outcome: Outcome): readonly (readonly (string | null)[])[] {
  return outcome.kind === 'rows' ? outcome.rows : []
}
