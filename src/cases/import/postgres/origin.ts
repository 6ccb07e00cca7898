/** What is known about an input before its first statement is translated. */
export interface Origin {
  /** Whether the input was written for PostgreSQL. Otherwise, SQL that is valid in both dialects has DuckDB's meaning. */
  readonly isPostgres: boolean
  /** Whether DuckDB accepts the input as written. Only its clock and random defaults are replaced. */
  readonly isDuckDB?: boolean
  /** A script for either dialect keeps its names as written, because stored reduction journals are keyed by its SQL. */
  readonly isScript?: boolean
  /** A session of psql may have names that are keywords of DuckDB. It may also have DuckDB's SQL, depending on the server. */
  readonly hasPsqlPrompt?: boolean
  /** Leaves clocks and random values as they are, for a case that compares only the nodes of a cluster. */
  readonly keepsVolatile?: boolean
  /** The caller restores the omitted foreign keys, so they are not reported. */
  readonly isFuzzed?: boolean
  /** Lower-case names of the tables that the input alters. DuckDB cannot alter a table that a foreign key references. */
  readonly alteredTables?: ReadonlySet<string>
}

/** Stands for ADD FOREIGN KEY in a fuzzed input, so that a file of such statements is not empty. It is never sent. */
export const KEY_PLACEHOLDER = 'SELECT 1 AS goldeneye_foreign_key'

/** Text that pg_dump, Prisma and Alembic generate, and statements that only PostgreSQL executes. */
const POSTGRES_MARKERS: readonly RegExp[] = [
  /^(?:-- PostgreSQL database (?:cluster )?dump\b|\\restrict |SELECT pg_catalog\.set_config\('search_path')/m,
  /^-- (?:Create|Alter)(?:Table|Enum)\r?$/m,
  /^CREATE TABLE (?:\w+\.)?alembic_version\b/m,
  /^CREATE EXTENSION\b|\bLANGUAGE '?plpgsql\b/im,
]

const ALTER_TABLE = /\bALTER\s+TABLE\s+(?:IF\s+EXISTS\s+)?(?:ONLY\s+)?(?:"?\w+"?\.)?"?(\w+)/gi

/** Inspects a script, or the beginning of a large one. */
export function detectOrigin(script: string): Origin {
  const altered = [...script.matchAll(ALTER_TABLE)].map(([, name = '']) => name.toLowerCase())
  return {
    isPostgres: POSTGRES_MARKERS.some((marker) => marker.test(script)),
    hasPsqlPrompt: /^[\w.@:-]+=[*!?]?[#>] /m.test(script),
    alteredTables: new Set(altered),
  }
}
