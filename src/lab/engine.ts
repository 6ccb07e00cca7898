import type { ErrorClass } from '../core/error-class.js'
import type { TransactionStatus } from '../core/outcome.js'
import type { Description } from '../targets/duckdb/describe.js'
import type { ResultColumn } from '../targets/duckdb/result-columns.js'

/** Executes the SQL that a protocol server receives: one DuckDB (local-engine.ts) or the replicated cluster. */
export interface Engine {
  open(login: Login): Promise<EngineSession>
}

export interface Login {
  readonly user: string
  readonly database: string
}

/** One connection. It handles one call at a time, except for `cancel`. Calls throw EngineError. */
export interface EngineSession {
  /** Splits SQL into statements, checked by DuckDB's parser. */
  split(sql: string): Promise<readonly string[]>
  /**
   * Parses and binds one statement without executing it. A type is undefined if the client did not
   * declare it.
   */
  describe(sql: string, parameterTypes: readonly (string | undefined)[]): Promise<Description>
  execute(sql: string, parameters: readonly EngineParameter[]): Promise<EngineResult>
  status(): TransactionStatus
  cancel(): void
  close(): Promise<void>
}

/**
 * A parameter as text, which DuckDB casts to its type. The type is undefined if the client did not
 * declare it.
 */
export interface EngineParameter {
  readonly type: string | undefined
  readonly text: string | null
}

export interface EngineResult {
  readonly columns: readonly ResultColumn[] | undefined
  /**
   * Empty if there are no columns. Values are in node-api's representation, but a STRUCT may be
   * `{fields: [value, ...]}`.
   */
  readonly rows: readonly (readonly unknown[])[]
  /** PostgreSQL's command tag without the count: `SELECT`, `INSERT`, `CREATE TABLE`, `BEGIN`, ... */
  readonly verb: string
  /** Rows changed, for INSERT, UPDATE, DELETE and the like. */
  readonly affected: number | undefined
}

/** A statement's error. If `sqlstate` is set, it overrides the error class's default. */
export class EngineError extends Error {
  override readonly name = 'EngineError'
  constructor(
    message: string,
    readonly errorClass: ErrorClass,
    readonly sqlstate?: string,
  ) {
    super(message)
  }
}
