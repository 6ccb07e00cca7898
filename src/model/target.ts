import type { NodeControl } from './node-control.js'
import type { Outcome, Reply } from './outcome.js'
import type { Driver, NodeChoice } from './plan.js'
import type { Profile } from './profile.js'
import type { ServerLog } from './server-report.js'
import type { StateReport, StateUnavailable } from './state.js'
import type { Statement } from './statement.js'

/** Facts about a target, known once it was reached. They hold no secret: `address` has no password. */
export interface TargetFacts {
  readonly name: string
  readonly version: string
  /** The version of the DuckDB that runs there, such as `1.4.4`; undefined where there is none or it is not known. */
  readonly duckdb?: string
  readonly profile: string
  readonly address: string
  readonly nodes: readonly string[]
}

/** The address of a target that no socket leads to. */
export const IN_PROCESS = 'in process'

export interface Limits {
  readonly timeoutMs: number
  /** When this signal is aborted, the statement is given up as if its timeout had expired. */
  readonly signal?: AbortSignal
  /** After a timeout the plan runs again, and only that run is judged. */
  readonly isRetried?: boolean
  /** The timeout is not shortened after an earlier hang. */
  readonly isTimeoutFixed?: boolean
}

/** Where one case runs. All schemas and databases that it creates begin with `schema`, and are dropped afterwards. */
export interface Scope {
  readonly schema: string
  /** Selects the node, modulo their number, where each has its own tables. A plan always has the same turn. */
  readonly turn?: number
}

/** How a person can inspect what a target holds, in a shell of their own. It holds no secret. */
export interface Shell {
  /** A command line for a POSIX shell that starts psql or duckdb. */
  readonly command: string
  /** The first statement to enter there: it selects the scope's schema. */
  readonly first: string
}

/** What a target kept of a scope, so that a person can inspect it. */
export interface Kept {
  readonly shells: readonly Shell[]
  /** Command lines that remove it. */
  readonly cleanUp: readonly string[]
  /** What differs from the state in the target, one sentence each. */
  readonly notes: readonly string[]
}

/** A new session, or the endpoint's answer where there is none. */
export type SessionAttempt =
  | { readonly kind: 'open'; readonly session: Session }
  | { readonly kind: 'refused'; readonly outcome: Outcome }

/** What the processes of a target use, all of them together. */
export interface ProcessUsage {
  readonly handles: number
  readonly memoryBytes: number
}

/** A system that plans run on. It owns processes or connections, so whoever opened it must close it. */
export interface Target {
  readonly facts: TargetFacts
  /** The settings that an endpoint reports at start-up, such as `server_version` and `TimeZone`. */
  readonly reported?: ReadonlyMap<string, string>
  /** Whether a transaction waits for another that has written the same key. What `waits` is then sent ahead. */
  readonly writersWait?: boolean
  /** Creates the scope's schema, empty. Throws TargetLost when the target cannot be used any more. */
  reset(scope: Scope): Promise<void>
  /** A new connection whose default schema is the scope's. */
  open(node: NodeChoice, scope: Scope, driver?: Driver): Promise<Session>
  /** One attempt for a client that connects by itself, without the scope's schema. `onConnected`: it is ready. */
  readonly attempt?: (
    node: NodeChoice,
    scope: Scope,
    onConnected: () => void,
  ) => Promise<SessionAttempt>
  /** Undefined where the processes are not known: only those that goldeneye has started are. */
  readonly usage?: () => ProcessUsage | undefined
  /** Only where the nodes are goldeneye's own, or the user has named them for it. */
  readonly control?: NodeControl
  /** Only where the user has said where it is. */
  readonly log?: ServerLog
  /** Each plan runs on this reference first, and is not sent to this target if it crashes there. */
  readonly crashScreen?: { readonly reference: Target; readonly profile: Profile }
  /** The canonical state of the scope on every node after all statements have ended. The reference has one node. */
  state(scope: Scope): Promise<readonly (StateReport | StateUnavailable)[]>
  /** Drops the scope's schema and everything else that the plan created under its name, and nothing else. */
  clean(scope: Scope): Promise<void>
  /** Keeps what the scope holds, there or as files in a new folder. `isCopy`: the scope stays as it is. */
  keep?(scope: Scope, folder: string, how?: { readonly isCopy: boolean }): Promise<Kept>
  close(): Promise<void>
}

/** One logical connection. A session answers one statement at a time. */
export interface Session {
  /** How a person can connect to the place of this session, where others can reach it. */
  readonly shell?: Shell
  /** The address of the node that it is connected to. */
  readonly node?: string
  /** Errors of the endpoint and lost connections are outcomes, not thrown. */
  send(statement: Statement, limits: Limits): Promise<Reply>
  /** In process it does nothing, because no statement is running. */
  cancel(): Promise<void>
  /** Ends the connection at once, whatever it is waiting for. In process there is none. */
  cut?(): void
  close(): Promise<void>
}
