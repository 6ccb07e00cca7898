import * as z from 'zod'
import {
  DATABASE_SHARINGS,
  hasDatabasePerConnection,
  POOL_MODES,
  type ResolvedServerFacts,
  type ServerFacts,
  STORAGE_KINDS,
} from '../core/server-facts.js'

/** `ResolvedServerFacts` in the event log. */
export const resolvedServerFactsSchema = z.object({
  dialect: z.enum(['duckdb', 'postgres']),
  duckdb: z.string().optional(),
  storage: z.enum(STORAGE_KINDS).optional(),
  storageVersion: z.string().optional(),
  pooler: z.enum(POOL_MODES).optional(),
  database: z.enum(DATABASE_SHARINGS).optional(),
  configured: z.array(z.string()).readonly(),
})

const STORAGE_NAMES = {
  memory: 'in-memory database',
  file: 'database file',
  ducklake: 'DuckLake',
  unknown: 'unknown storage',
} as const

/** Example: `DuckDB 1.4.3, database file, storage version v1.0.0, no pooler (configured)`. */
export function formatServerFacts(facts: ResolvedServerFacts | undefined): string | undefined {
  if (!facts) return undefined
  const { duckdb, storage = 'unknown', storageVersion, pooler = 'none', configured } = facts
  const isPostgres = facts.dialect === 'postgres'
  const texts: Record<keyof ServerFacts, string | undefined> = {
    duckdb: duckdb ? `DuckDB ${duckdb}` : isPostgres ? 'PostgreSQL' : 'unknown DuckDB version',
    storage: isPostgres ? undefined : STORAGE_NAMES[storage],
    database: hasDatabasePerConnection(facts) ? 'one database per connection' : undefined,
    storageVersion: storageVersion && `storage version ${storageVersion}`,
    pooler: pooler === 'none' ? 'no pooler' : `${pooler} pooler`,
  }
  return Object.entries(texts)
    .filter(([, text]) => text !== undefined)
    .map(([name, text]) => (configured.includes(name) ? `${text} (configured)` : text))
    .join(', ')
}
