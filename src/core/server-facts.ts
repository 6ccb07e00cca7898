export const POOL_MODES = ['none', 'session', 'transaction'] as const
export const STORAGE_KINDS = ['memory', 'file', 'ducklake'] as const
export const DATABASE_SHARINGS = ['shared', 'per-connection'] as const

type PoolMode = (typeof POOL_MODES)[number]
export type StorageKind = (typeof STORAGE_KINDS)[number]

/** The facts that goldeneye detects about a server, and that the config file can override. */
export interface ServerFacts {
  /** The version of the embedded DuckDB, such as `1.4.4`. */
  readonly duckdb?: string
  /** Where the default database is stored. */
  readonly storage?: StorageKind
  /** The storage version of a database file, such as `v1.0.0`. */
  readonly storageVersion?: string
  readonly pooler?: PoolMode
  /** Never detected, because a load balancer over unreplicated nodes looks like `per-connection`. */
  readonly database?: (typeof DATABASE_SHARINGS)[number]
}

export function hasDatabasePerConnection(facts: ServerFacts | undefined): boolean {
  return facts?.database === 'per-connection'
}

/** The facts that a run uses. A missing one is unknown or does not apply. */
export interface ResolvedServerFacts extends ServerFacts {
  readonly dialect: 'duckdb' | 'postgres'
  /** The names of the facts that come from the config file. */
  readonly configured: readonly string[]
}
