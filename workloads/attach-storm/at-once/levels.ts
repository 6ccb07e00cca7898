import type { PlaceKind } from './texts.js'

/** A resource that must return to its previous level after many sessions have disconnected. */
export interface Level {
  readonly what: string
  /** An increase of up to this much is ignored. */
  readonly noise: number
  /** Alternative queries for the amount. An endpoint may support any or none of them. */
  readonly texts: readonly string[]
}

const MEGABYTE = 2 ** 20

export function listResourceLevels({ schemas }: PlaceKind): readonly Level[] {
  return [
    {
      what: 'sessions',
      noise: 0,
      texts: [
        'SELECT count(*) FROM pg_stat_activity WHERE datname IS NOT NULL',
        'SELECT count FROM duckdb_connection_count()',
      ],
    },
    {
      what: 'prepared statements',
      noise: 0,
      texts: ['SELECT count(*) FROM pg_prepared_statements'],
    },
    schemas
      ? {
          what: 'schemas',
          noise: 0,
          texts: ['SELECT count(*) FROM information_schema.schemata'],
        }
      : { what: 'databases', noise: 0, texts: ['SELECT count(*) FROM duckdb_databases()'] },
    {
      what: 'temporary files',
      noise: 0,
      texts: [
        'SELECT count(*) FROM duckdb_temporary_files()',
        'SELECT count(*) FROM pg_ls_tmpdir()',
      ],
    },
    {
      what: 'memory of DuckDB',
      noise: MEGABYTE,
      texts: ['SELECT sum(memory_usage_bytes) FROM duckdb_memory()'],
    },
  ]
}

/** Process resources, keyed by their name in the `usage` reply. */
export const PROCESS_LEVELS: ReadonlyMap<string, Omit<Level, 'texts'>> = new Map([
  ['handles', { what: 'open files and connections of its processes', noise: 0 }],
  ['memoryBytes', { what: 'memory of its processes', noise: 8 * MEGABYTE }],
])
