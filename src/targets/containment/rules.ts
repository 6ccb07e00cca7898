import type { FunctionCatalog } from './functions.js'
import type { FileCopies } from './read-files.js'

/**
 * A property of a server that makes more statements unsafe. `duckdb-file`: its database is a DuckDB file that must
 * survive a crash. `transaction-pool`: other clients get its connections between transactions.
 */
export type ServerTrait = 'duckdb-file' | 'transaction-pool' | 'postgres'

/** What a plan's statements may do outside the case's schemas. Reference and subject use the same rules. */
export interface ContainmentRules {
  /** goldeneye started the server and stops it after the run, so settings and extensions may change. */
  readonly isOwnServer: boolean
  /** The process is goldeneye's own, but it is a DuckLake client with its catalog on an external server. */
  readonly reachesServer?: boolean
  /** The user declared the database of every external server disposable. */
  readonly isDisposable?: boolean
  /** The endpoint has a folder for the case's files. */
  readonly hasFiles: boolean
  readonly copies?: FileCopies
  /** The functions that are safe to call on a shared server. */
  readonly functions?: FunctionCatalog
  /** Each server adds its traits when it is opened. All sides share the set, so they skip the same statements. */
  readonly traits?: Set<ServerTrait>
  /**
   * Disables the guard: statements are sent as written. Only for a database that the user named
   * explicitly.
   */
  readonly isOff?: boolean
}

/** Rules for goldeneye's own statements, and for a database that the user named with `--unprotected`. */
export const UNPROTECTED: ContainmentRules = { isOwnServer: true, hasFiles: true, isOff: true }

/** Rules for a DuckDB process that goldeneye started. */
export const OWN_PROCESS: ContainmentRules = { isOwnServer: true, hasFiles: true, copies: 'all' }
