import type { Reply } from '../../model/outcome.js'
import type { Parameter, Statement } from '../../model/statement.js'

/** Requests from the parent to the child process. The parent numbers the sessions; each has one request at a time. */
export type DuckDBProcessRequest =
  | { readonly op: 'start'; readonly settings: InstanceSettings }
  | { readonly op: 'open'; readonly session: number; readonly schema: string }
  | {
      readonly op: 'send'
      readonly session: number
      readonly sql: string
      readonly params: readonly Parameter[]
      readonly delivery: Statement['delivery']
      readonly wire?: Statement['wire']
      readonly copyData?: Statement['copyData']
    }
  | { readonly op: 'close'; readonly session: number }
  /** Runs one of goldeneye's own statements on the admin connection. */
  | { readonly op: 'admin'; readonly sql: string }
  /** Recreates the instance if a plan may have changed it. No session may be open. */
  | { readonly op: 'renew'; readonly isForced: boolean }

/** A value for disabled_optimizers that stands for every optimizer of this DuckDB version. */
export const ALL_OPTIMIZERS = 'all'

/** Where the files of an instance are made, and the storage version that they have, such as `v1.0.0`. */
export interface DatabaseFile {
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

/** `fatal`: the instance is unusable from now on. */
export type DuckDBProcessAnswer =
  | { readonly reply: Reply; readonly fatal?: true }
  | { readonly failed: string }

export type DuckDBProcessCalls = {
  readonly request: (request: DuckDBProcessRequest) => Promise<DuckDBProcessAnswer>
  readonly interrupt: (session: number) => void
}
