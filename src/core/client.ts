import type { Expected } from './expected-failure.js'
import type { Damage, Guarantees, NodeAction, VersionChange, WaitLimit } from './node-control.js'
import type { Outcome, Reply } from './outcome.js'
import type { NodeState } from './state.js'
import type { Statement } from './statement.js'

/**
 * A client's next action. The client resumes with the reply, which is empty for `wait`, `reopen`,
 * `close` and `note`.
 */
export type Request =
  /** `expects` adds to the failures that the program declares. */
  | { readonly kind: 'send'; readonly statement: Statement; readonly expects?: Expected }
  | { readonly kind: 'wait'; readonly ms: number }
  /** Closes the connection and opens a new one to the same node. */
  | { readonly kind: 'reopen' }
  /**
   * Makes one connection attempt, and replies whether it succeeded. Only for programs with `connects`.
   * With `node`, it connects to exactly that node, whatever its role.
   */
  | { readonly kind: 'open'; readonly node?: string }
  | { readonly kind: 'close' }
  /**
   * Measures the server processes that goldeneye started. The reply has one row per resource: name
   * and amount.
   */
  | { readonly kind: 'usage' }
  /**
   * Lists the nodes on which faults may be injected. The reply has one row per node: its name, and
   * `leader` or `follower`.
   */
  | { readonly kind: 'nodes' }
  /**
   * Performs an action on a node. The reply is an error if the action fails. If the target does not
   * support `damage`, it applies another one. If a corrupted node refuses to start, the reply is
   * `done` with 0 affected.
   */
  | {
      readonly kind: 'act'
      readonly action: NodeAction
      readonly node: string
      readonly damage?: Damage
    }
  /** Replies with one row for each action that the target supports. */
  | { readonly kind: 'actions' }
  /** Runs a node's readiness check. The reply is an error if the node is not ready. */
  | { readonly kind: 'ready'; readonly node: string }
  /** Waits for as long as a degraded node may keep reporting that it is ready. */
  | { readonly kind: 'await-unready' }
  /** Starts one of the target's time limits, for the following `retry` requests. */
  | { readonly kind: 'start-limit'; readonly limit: WaitLimit }
  /** Waits before another attempt. The reply is an error once the time limit has expired. */
  | { readonly kind: 'retry'; readonly ms: number }
  /**
   * Undoes all faults and waits until the cluster is healthy. The reply is an error if it does not
   * recover.
   */
  | { readonly kind: 'repair' }
  /** Drops the connection of every client that is waiting for a response, without notifying the endpoint. With `node`, it spares those of the other nodes, and half of those of a paused one. */
  | { readonly kind: 'cut'; readonly node?: string }
  /** Waits until the other clients have written enough for the cluster to compact its log. */
  | { readonly kind: 'fill-log' }
  /**
   * Holds the other clients between two transactions, reads every node, and writes through each writable one.
   * The reply is an error if the nodes differ or one fails.
   */
  | { readonly kind: 'check-nodes' }
  /** The reply is an error once the rest of the run's `--duration` is needed to finish and judge the case. */
  | { readonly kind: 'has-time' }
  /** Waits until the other clients have made `count` more writes. The reply is an error if they don't. */
  | { readonly kind: 'until'; readonly writes: 'sent' | 'acknowledged'; readonly count: number }
  | { readonly kind: 'note'; readonly note: Note }

/** A client as a coroutine. Its requests depend only on its arguments and on the replies. */
export type Client = Generator<Request, void, Reply>

export interface Committed {
  readonly position: number
  /** Null if the commit was not made by one of goldeneye's clients. */
  readonly key: string | null
}

/** How an attempt ended, as seen by its client. `unknown` means that COMMIT was sent but got no response. */
export type AttemptEnd = 'committed' | 'failed' | 'rolled-back' | 'unknown'

/**
 * The label for time spent waiting to connect. Waits for a statement are labeled with the
 * statement's kind.
 */
export const CONNECT = 'connect'

/**
 * An annotation that a client records for oracles. An attempt is one transaction: it begins, reads,
 * may write, and ends.
 */
export type Note =
  | { readonly kind: 'begin'; readonly attempt: number }
  | { readonly kind: 'read'; readonly position: number }
  /**
   * The following statements write this position in the commit order. The attempt's last statement
   * commits it.
   */
  | {
      readonly kind: 'write'
      readonly position: number
      readonly key: string
      readonly what: string
    }
  | { readonly kind: 'end'; readonly as: AttemptEnd }
  /** All commits in the endpoint's commit order, as reported by one node. */
  | { readonly kind: 'order'; readonly commits: readonly Committed[] }
  /**
   * Names what the next statement checks. `row` is the only correct result. Without it, the oracle
   * derives the result from the name.
   */
  | {
      readonly kind: 'asks'
      readonly about: string
      readonly row?: readonly (string | null)[]
    }
  /**
   * The expected writes of the next request's statements, in order, so that an oracle can account
   * for each one.
   */
  | { readonly kind: 'writes'; readonly writes: readonly ExpectedWrite[] }
  /**
   * The role of the next statement in its transaction, so that an oracle can check all transactions
   * together.
   */
  | { readonly kind: 'transacts'; readonly does: TransactionStep }
  /** A measurement of a resource that must return to its baseline. Growth below `noise` is ignored. */
  | {
      readonly kind: 'level'
      readonly what: string
      readonly value: number
      readonly noise: number
    }
  /** The current leader, or undefined while there is none. */
  | { readonly kind: 'leader'; readonly node: string | undefined }
  /** The number of nodes that goldeneye controls, and what their cluster promises. */
  | { readonly kind: 'cluster'; readonly nodeCount: number; readonly guarantees: Guarantees }
  /** The next fault of a series begins. */
  | { readonly kind: 'round' }
  /** What `--duration` has cut from a series. */
  | { readonly kind: 'shortened'; readonly detail: string }
  /** The state of every node while no client was writing. Empty if the clients could not be held. */
  | { readonly kind: 'states'; readonly states: readonly NodeState[] }
  /** What new connections got during a stall. `node` is set if only the connection to that node stalled. */
  | { readonly kind: 'stall'; readonly detail: string; readonly node?: string }
  /** The result of a node's readiness check. */
  | { readonly kind: 'ready'; readonly node: string; readonly isReady: boolean }
  /** The guarantee that the client's faults are meant to test. Without evidence for it, the case is inconclusive. */
  | { readonly kind: 'tests'; readonly guarantee: TestedGuarantee }
  /**
   * An event that the report counts. Example: `what` is `gave up`, and `because` is
   * `inserted_into_table met dropped_table`.
   */
  | { readonly kind: 'fact'; readonly what: string; readonly because: string }

export type TestedGuarantee = 'quorum' | 'readiness' | 'damaged-storage' | 'backup'

/** The `asks` label of a statement that several clients send at the same moment. */
export const SENT_BY_POOL = 'sent by a pool'

/** The label of a statement that needs only objects which its own client has created. */
export const USES_OWN_OBJECT = 'own object'

/** The `asks` label of a query that reads all rows directly from one node. */
export const ROWS_OF_NODE = 'rows of node'

/** The `asks` label of a query that shows the effect of acknowledged DDL and writes. The statements follow the label. */
export const EFFECT_OF = 'effect of '

/**
 * The required effect of one client statement, regardless of concurrent writes.
 *
 * - `changes`: changes rows that no other client writes. With `returns`, it also returns each
 * row's key and value. `table` names their table as the third column of a read does.
 * - `violates`: changes nothing, because one of its rows violates a constraint. `keys` lists
 * the keys of all its rows.
 * - `counts`: increments a counter that all clients share, and returns the new value.
 */
export type ExpectedWrite =
  | {
      readonly kind: 'changes'
      readonly rows: readonly RowChange[]
      readonly table?: string
      readonly returns?: true
    }
  | { readonly kind: 'violates'; readonly keys: readonly string[] }
  | { readonly kind: 'counts'; readonly counter: string }

/**
 * The role of one statement in a transaction. In every table, a row starts with a key and a
 * value, which is initially 0.
 *
 * - `read`: reads rows. If `total` is set, their last column must add up to it.
 * - `append`: appends the value to a comma-separated list.
 * - `write`: overwrites the value.
 * - `end`: COMMIT or ROLLBACK.
 *
 * Written values are unique and dense: none is much larger than the number of writes.
 */
export type TransactionStep =
  | { readonly kind: 'begin' | 'end' }
  | { readonly kind: 'read'; readonly table: string; readonly total?: number }
  | {
      readonly kind: 'append' | 'write'
      readonly table: string
      readonly key: number
      readonly value: number
    }

/** A row's value before and after a write. Null means that the row does not exist. */
export interface RowChange {
  readonly key: string
  readonly before: string | null
  readonly after: string | null
}

/**
 * A recorded client event. Events are in chronological order, with times in nanoseconds from one
 * monotonic clock.
 */
export type ClientEvent =
  | (ClientStatement & { readonly kind: 'statement' })
  | (ConnectionAttempt & { readonly kind: 'connection' })
  | (FaultEvent & { readonly kind: 'fault' })
  | {
      readonly kind: 'note'
      readonly session: string
      readonly atNs: bigint
      readonly note: Note
    }

export interface ClientStatement extends Reply {
  readonly session: string
  /** The node that the session was connected to, if known. */
  readonly node?: string
  readonly statement: Statement
  /** The failures that the request and its program have declared. */
  readonly expects?: Expected
  readonly invokedNs: bigint
  readonly completedNs: bigint
}

/** A client's attempt to connect. The outcome is `done` or the failure. */
interface ConnectionAttempt {
  readonly session: string
  /** Set if the client asked for a specific node. */
  readonly node?: string
  readonly invokedNs: bigint
  readonly completedNs: bigint
  readonly outcome: Outcome
}

/** A fault or repair that was applied to a node or to client connections. */
export interface FaultEvent {
  readonly session: string
  readonly action: NodeAction | 'cut' | 'repair'
  /** Undefined if the action did not target a single node. */
  readonly node: string | undefined
  /** The damage that `corrupt` applied. */
  readonly damage?: Damage
  /** Set if `start` failed on a corrupted node, which is a valid reaction to the damage. */
  readonly isRefused?: true
  readonly versions?: VersionChange
  readonly invokedNs: bigint
  readonly completedNs: bigint
  readonly outcome: Outcome
}

/** The load on goldeneye's own process, recorded so that its slowness is not blamed on the target. */
export interface OwnLoad {
  /** The periods in which goldeneye's event loop was blocked: end time and duration. */
  readonly pauses: readonly { readonly endedNs: bigint; readonly ms: number }[]
  readonly memoryBytesMax: number
}

/**
 * The events of one group of concurrent clients, even if it was cut short, and goldeneye's load
 * meanwhile.
 */
export interface ClientGroup {
  /** The number of plan steps that ran before the clients started. */
  readonly at: number
  readonly events: readonly ClientEvent[]
  readonly ownLoad: OwnLoad
}

export interface ClientCall {
  readonly session: string
  /** A JSON value, copied from the plan. */
  readonly args: unknown
  /** Returns one shared object to all clients of an execution that pass the same `make`. */
  readonly share: <T>(make: () => T) => T
}

/** A type of client. Plans refer to it by name. */
export interface Program {
  readonly name: string
  readonly summary: string
  /**
   * The clients manage their own connections: they start disconnected, and report lost connections
   * themselves.
   */
  readonly connects?: true
  /** The failures that any of its statements may get, besides conflicts and unsupported features. Any other one is a finding. */
  readonly expects?: Expected
  /** An argument that lists names, separated by spaces, and all of those names. Reduction keeps at least one. */
  readonly reducible?: { readonly argument: string; readonly names: readonly string[] }
  /** Throws UsageError for invalid arguments. */
  readonly start: (call: ClientCall) => Client
}
