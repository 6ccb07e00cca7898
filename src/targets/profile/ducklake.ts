import type { Profile } from '../../core/profile.js'
import { duckdb } from './duckdb.js'

/** The real DuckLake client, limited to the DuckDB capabilities that lake plans need. */
export const ducklake: Profile = {
  ...duckdb,
  name: 'ducklake',
  summary:
    'The real DuckLake client: DuckDB with its extension, and a catalog in a file or on a server.',
  capabilities: new Set([
    'ducklake-client',
    'duckdb-catalog',
    'multi-session',
    'schemas',
    'transactions',
  ]),
}
