import type { Reply } from '../../core/outcome.js'
import type { Statement } from '../../core/statement.js'
import type { BatchConditions } from '../../core/target.js'

/** Requests from the parent to the child process. The parent numbers the sessions; each has one request at a time. */
export type DuckDBProcessRequest =
  | { readonly op: 'start'; readonly settings: InstanceSettings; readonly directory?: string }
  /** Closes the sessions and the instance, so that the process can be started again. */
  | { readonly op: 'stop' }
  | { readonly op: 'open'; readonly session: number; readonly schema: string }
  | { readonly op: 'close'; readonly session: number }
  /** Runs one of goldeneye's own statements on the admin connection. */
  | { readonly op: 'admin'; readonly sql: string }
  /** Like `admin`, for a query of the state. See `ChildInstance.reader`. */
  | { readonly op: 'read'; readonly sql: string }
  /** Recreates the instance if a plan may have changed it. No session may be open. */
  | { readonly op: 'renew'; readonly isForced: boolean }

/** One statement of a batch, with its placeholders bound. */
export interface StatementRequest
  extends Pick<Statement, 'sql' | 'params' | 'delivery' | 'wire' | 'copyData'>,
    BatchConditions {
  readonly session: number
}

/** Statements that the child runs in order. It always runs the first, and may stop after any. */
export interface BatchRequest {
  readonly id: number
  readonly statements: readonly StatementRequest[]
}

export interface StatementAnswer {
  readonly reply: Reply
  readonly elapsedMs: number
  /** The instance is unusable from now on. */
  readonly isFatal: boolean
  readonly isInterrupted: boolean
}

/** Stops a batch. With `index`, it does so only if that statement is still running. */
interface Interruption {
  readonly id: number
  readonly index?: number
}

/** A value for disabled_optimizers that stands for every optimizer of this DuckDB version. */
export const ALL_OPTIMIZERS = 'all'

/** Where the files of an instance are made, and the storage version that they have, such as `v1.0.0`. */
interface DatabaseFile {
  readonly folder: string
  readonly storage: string
}

/**
 * How to create an instance (see DuckDBTargetOptions). `creation` is passed at startup, and
 * `global` is applied with SET GLOBAL.
 */
export interface InstanceSettings {
  readonly module?: string
  readonly library?: string
  /** Extra environment variables that locate the library. */
  readonly environment?: Readonly<Record<string, string>>
  /** The folder in which relative paths start. Default: that of this process. */
  readonly workingDirectory?: string
  readonly creation: Readonly<Record<string, string>>
  /** The only folders whose files the instance can use (see confine); undefined for all. */
  readonly folders: readonly string[] | undefined
  /** The database is a file; undefined for one in memory. */
  readonly file?: DatabaseFile
  readonly global: Readonly<Record<string, string>>
  readonly extensions?: readonly string[]
  readonly reusesPrepared: boolean
}

export interface RequestFailure {
  readonly failed: string
}

export type DuckDBProcessAnswer = { readonly reply: Reply } | RequestFailure

export type DuckDBProcessCalls = {
  readonly request: (request: DuckDBProcessRequest) => Promise<DuckDBProcessAnswer>
  /** Returns the answer of the last statement that ran. The earlier ones go to `answered`. */
  readonly send: (batch: BatchRequest) => Promise<StatementAnswer | RequestFailure>
  readonly interrupt: (interruption: Interruption) => void
}

export type ParentCalls = {
  readonly answered: (answer: StatementAnswer & Pick<BatchRequest, 'id'>) => void
}
