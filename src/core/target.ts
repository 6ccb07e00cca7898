import type { Expected } from './expected-failure.js'
import type { LakeRead } from './lake-audit.js'
import type { NodeAction, NodeControl } from './node-control.js'
import { explainForbiddenAction } from './node-control.js'
import type { Outcome, Reply } from './outcome.js'
import type { Driver, NodeChoice } from './plan.js'
import type { Profile } from './profile.js'
import type { ProtocolTest, ProtocolTestResult } from './protocol-test.js'
import type { ResolvedServerFacts } from './server-facts.js'
import type { ServerLog } from './server-report.js'
import type { NodeState, StateOptions } from './state.js'
import type { Statement } from './statement.js'
import type { TenantFacts } from './tenants.js'
import type { Topology } from './topology.js'

/**
 * Facts about a target, available once it is connected. They contain no secrets: `address` has no
 * password.
 */
export interface TargetFacts {
  readonly name: string
  readonly version: string
  /** The target's DuckDB version, such as `1.4.4`. Undefined if it is unknown or the target is not DuckDB. */
  readonly duckdb?: string
  readonly profile: string
  readonly address: string
  readonly nodes: readonly string[]
  /** Set if the target has several nodes. */
  readonly topology?: Topology
  /** See `ClusterSettings.conflicts`. */
  readonly conflicts?: 'commit'
  /** Set for a server that the user runs. */
  readonly server?: ResolvedServerFacts
  /** Set for a server if every side is one that goldeneye started, or whose database `--scratch` names. */
  readonly isDisposable?: true
  /** Set on the reference if both sides have confirmed that their sessions start in UTC. */
  readonly isUtc?: true
  /** Set if the target has a second login. */
  readonly tenants?: TenantFacts
}

/** The address of a target that is not reached through a socket. */
export const IN_PROCESS = 'in process'

export interface Limits {
  readonly timeoutMs: number
  /** Aborting this signal abandons the statement as if it had timed out. */
  readonly signal?: AbortSignal
  /** If the statement times out, the plan is rerun and only the rerun is judged. */
  readonly isRetried?: boolean
  /** The timeout is not shortened after an earlier hang. */
  readonly isTimeoutFixed?: boolean
  /** Other clients of the case send their statements at the same time. */
  readonly isConcurrent?: boolean
  /** The statement need not wait for earlier writes, if its node has never lagged. See `Session.lag`. */
  readonly skipsWait?: boolean
  /** While it returns true, the node is paused on purpose. The timeout starts again afterward. */
  readonly isNodePaused?: () => boolean
  /** For a paged read: a response with more rows is endless, so no further page is requested. */
  readonly rowsMax?: number
  /** For a statement that no oracle judges: the failures that it expects, and the statements that reproduce it. */
  readonly declared?: { readonly expects: Expected; readonly statements?: readonly Statement[] }
  /** A session on a server awaits its response through this, so that the run can do other work meanwhile. */
  readonly awaitResponse?: <T>(response: Promise<T>, wait: ResponseWait) => Promise<T>
}

export interface ResponseWait {
  readonly statement: Statement
  /** Whether the same node answers a query on a new connection. */
  readonly isServing: () => Promise<boolean>
}

/**
 * The namespace of one case. The names of all schemas and databases that the case creates start
 * with `schema`, and all are dropped afterwards.
 */
export interface Scope {
  readonly schema: string
  /**
   * If the sessions of a case share one node, selects it among those that accept writes (modulo
   * their count). It is the same for every run of a plan. Undefined selects the leader.
   */
  readonly turn?: number
  /** Set if the scope serves the startup probe and no case. A passing failure is then retried. */
  readonly isProbe?: boolean
  /** Set if the plan attaches databases. */
  readonly hasDatabases?: boolean
  /** Set if the plan has concurrent clients. */
  readonly hasClients?: boolean
  /** Set once all nodes have the case's setup, so that `writer` sessions may leave its node. */
  readonly spreadsWriters?: boolean
  /** Keeps those clients on one node, and makes them wait for earlier commits even if it has not been seen to lag. */
  readonly clientsWait?: boolean
  /** The addresses of the nodes that have stopped applying writes. The case neither uses nor reads them. */
  readonly stoppedNodes?: readonly string[]
  /** Set while opening a session that uses the target's second login. */
  readonly tenant?: 2
}

/** Instructions for inspecting a target's data in a terminal. They contain no secrets. */
export interface Shell {
  /** A command line for a POSIX shell that starts psql or duckdb. */
  readonly command: string
  /** The first statement to enter in that shell. It selects the scope's schema. */
  readonly first: string
}

/** The data of a scope that a target kept for inspection. */
export interface Kept {
  readonly shells: readonly Shell[]
  /** The shell commands that remove the kept data. */
  readonly cleanUp: readonly string[]
  /** How the kept data differs from the state in the target, one sentence per difference. */
  readonly notes: readonly string[]
}

/** Selects one node of a cluster, whatever its role. */
export interface NodeAddress {
  readonly address: string
}

/** Where a case may continue after a fault. Nodes are given by address. */
export interface RelocationRequest {
  readonly away: readonly string[]
  /** Used if it is one of the nodes that accept writes. By default, the case stays where it is if it can. */
  readonly preferred?: string
  /** Called with the response of a node that does not accept the write. */
  readonly onRejected?: (address: string, outcome: Outcome) => void
}

export interface Relocation {
  /** The address that the case now writes through. */
  readonly home: string
  /** The addresses at which an open session can still write, and sees the writes of the others. */
  readonly usable: readonly string[]
}

/** A new session, or the endpoint's response if connecting failed. */
export type SessionAttempt =
  | { readonly kind: 'open'; readonly session: Session }
  | { readonly kind: 'refused'; readonly outcome: Outcome }

/** The combined resource usage of a target's processes. */
export interface ProcessUsage {
  readonly handles: number
  readonly memoryBytes: number
}

/**
 * A system that plans run on. It owns processes or connections, so the caller that opens it must
 * close it.
 */
export interface Target {
  readonly facts: TargetFacts
  /** The settings that an endpoint reports at start-up, such as `server_version` and `TimeZone`. */
  readonly reported?: ReadonlyMap<string, string>
  /**
   * Whether a transaction blocks on another that wrote the same key. If so, statements marked
   * `waits` are sent early.
   */
  readonly writersWait?: boolean
  /** Creates the scope's schema, empty. Throws TargetLost if the target is no longer usable. */
  reset(scope: Scope): Promise<void>
  /** Opens a connection that uses the scope's schema by default. */
  open(node: NodeChoice, scope: Scope, driver?: Driver): Promise<Session>
  /**
   * Makes one connection attempt for a client that manages its own connections. It does not select
   * the scope's schema. Calls `onConnected` once the connection is ready.
   */
  readonly attempt?: (
    node: NodeChoice | NodeAddress,
    scope: Scope,
    onConnected: () => void,
  ) => Promise<SessionAttempt>
  /** Available only for processes that goldeneye started. */
  readonly usage?: () => ProcessUsage | undefined
  /** Set only if goldeneye owns the nodes, or the user configured them for fault injection. */
  readonly control?: NodeControl
  /**
   * Makes one attempt to find a node that accepts writes, and opens the scope's future sessions there.
   * Returns undefined if there is none yet.
   */
  relocate?(scope: Scope, request: RelocationRequest): Promise<Relocation | undefined>
  /** Set for the DuckLake client. Its `control` is that of its catalog. */
  readonly lake?: LakeAccess
  /** Set only if the user configured the log's location. */
  readonly log?: ServerLog
  /**
   * Set if the target runs a newer major version than the bundled DuckDB. Finds the library on which
   * models and trial runs behave like the target, or undefined if it cannot be installed.
   */
  readonly findLibrary?: () => Promise<string | undefined>
  /** Set for a server. All its connections share this. */
  readonly health?: ServerHealth
  /** Each plan runs on this reference first, and is not sent to this target if it crashes there. */
  readonly crashScreen?: { readonly reference: Target; readonly profile: Profile }
  /**
   * The canonical state of the scope on every node after all statements have ended, starting with
   * the node that the case wrote through. The reference has one node.
   */
  state(scope: Scope, options?: StateOptions): Promise<readonly NodeState[]>
  /** Drops the scope's schema and everything else that the plan created under its name, and nothing else. */
  clean(scope: Scope): Promise<void>
  /**
   * Preserves the scope's data for inspection, in place or as files in a new folder. With `isCopy`,
   * the scope itself is left untouched.
   */
  keep?(scope: Scope, folder: string, how?: { readonly isCopy: boolean }): Promise<Kept>
  close(): Promise<void>
}

/** What the controls of a command have shown about a server. */
export interface ServerHealth {
  /** The addresses of the nodes that have stopped applying writes. */
  readonly stoppedNodes: readonly string[]
}

/** What lies behind a DuckLake client. */
export interface LakeAccess {
  /** Undefined if the catalog is a file. */
  readonly catalog?: TargetFacts
  /** Whether the client can move to another catalog node. */
  readonly failsOver: boolean
  /** Set if the user configured a storage outage. */
  readonly storage?: NodeControl
  /** Returns the address of the catalog node that the client connects to. */
  findNode(): Promise<string | undefined>
  /** Reads every snapshot of the scope's lake through every catalog node. The case cannot continue afterwards. */
  audit(scope: Scope, limits: Limits, options?: StateOptions): Promise<readonly LakeRead[]>
}

/** The fault commands of a target and its storage. Undefined if there are none. */
export function listFaultActions({ control, lake }: Target): ReadonlySet<NodeAction> | undefined {
  return lake?.storage
    ? new Set([...(control?.actions ?? []), ...lake.storage.actions])
    : control?.actions
}

/** One logical connection, which runs one statement at a time. */
export interface Session {
  /** How a user can connect to this session's database, if it is reachable from outside. */
  readonly shell?: Shell
  /** The address of the connected node. */
  readonly node?: string
  /** Set if the node may not show the writes that it has acknowledged. */
  readonly lag?: SessionLag
  /** Endpoint errors and lost connections are returned as outcomes, not thrown. */
  send(statement: Statement, limits: Limits): Promise<Reply>
  /**
   * Promises that `send` will be called with this statement, after those announced before it in any
   * session of the scope. The target may then run them as one batch. Returns whether more may be
   * announced before this one is answered. A wrapper that changes or adds statements must hide this.
   */
  announce?(statement: Statement, conditions: BatchConditions): boolean
  /** Runs a protocol test on this session's server. Only for the PostgreSQL protocol. */
  testProtocol?(test: ProtocolTest, limits: Limits): Promise<ProtocolTestResult>
  /** Sends a cancel request. Does nothing in process, because no statement is running. */
  cancel(): Promise<void>
  /**
   * Drops the connection immediately, even during a statement. In-process sessions have no
   * connection to drop.
   */
  cut?(): void
  close(): Promise<void>
}

/** How a wait for a write ended: it was there at once, it arrived later, or the time ran out. */
export type Arrival = 'prompt' | 'late' | 'missing'

export interface SessionLag {
  /** Whether the latest statement, or its transaction, began before all earlier writes were seen on the node. */
  readonly mayBeStale: boolean
  /** Waits for those writes, for at most the maximum lag. */
  catchUp(): Promise<Arrival>
  /** Makes all later statements on this node wait. */
  distrust(): void
}

/** The ways in which a caller may depart from the statements that it has announced. */
export interface BatchConditions {
  /** The statement is skipped if its session is in a transaction. */
  readonly needsIdleSession?: boolean
  /** If the statement fails, unannounced statements may follow it. */
  readonly pausesOnError?: boolean
}

/** The configured actions that may run. */
export function listUsableActions(target: Target): ReadonlySet<NodeAction> | undefined {
  const actions = listFaultActions(target)
  return actions && new Set([...actions].filter((action) => !isForbidden(action, target)))
}

export function isForbidden(action: NodeAction, { control, lake }: Target): boolean {
  const owner = lake?.storage?.actions.has(action) ? lake.storage : control
  return owner?.actions.has(action) === true && explainForbiddenAction(action, owner) !== undefined
}
