import type { Failure, Notice } from '../../src/building-blocks.js'
import type { SnapshotIdClaim } from './statements.js'

export interface FailedStep {
  readonly stepIndex: number
  readonly failure: Failure
}

/** How a commit attempt ended, according to the response that its client received. */
export type CommitAttemptEnd =
  | { readonly kind: 'committed'; readonly stepIndex: number }
  /** The COMMIT or an earlier statement in the transaction failed. */
  | ({ readonly kind: 'refused' } & FailedStep)
  | { readonly kind: 'rolled-back'; readonly stepIndex: number }
  /** The commit may or may not have happened. */
  | { readonly kind: 'unknown'; readonly stepIndex: number }

export interface CommitAttempt extends SnapshotIdClaim {
  readonly session: string
  readonly beganAt: number
  readonly end: CommitAttemptEnd
}

export interface LatestRead {
  readonly session: string
  readonly catalog: string
  readonly stepIndex: number
  /** Undefined if the result does not have exactly one row. */
  readonly id: bigint | undefined
  readonly rowCount: number
  /** The step at which its transaction began, or its own step if it ran outside a transaction. */
  readonly beganAt: number
  /** Whether its transaction reads one fixed state of the catalog. */
  readonly isRepeatable: boolean
  /** Whether its transaction has already written a snapshot id itself. */
  readonly isOwn: boolean
}

/** A COMMIT that was acknowledged although its transaction had failed. */
interface FalselyAcknowledgedCommit {
  readonly stepIndex: number
  readonly because: Failure
  readonly tag: string | undefined
}

/** A query in a transaction that probed for a table and failed because the table does not exist. */
interface FailedProbe {
  readonly stepIndex: number
  readonly failure: Failure
  readonly isTransactionAlive: boolean
}

type RejectedCopy = FailedStep

/** A COMMIT that was acknowledged with a warning that it may be lost. */
interface CommitAtRisk {
  readonly stepIndex: number
  readonly warning: Notice
}

export interface CommitProtocolTrace {
  readonly attempts: readonly CommitAttempt[]
  /** Successful inserts into ducklake_snapshot whose snapshot id is neither a literal nor a parameter. */
  readonly skippedCount: number
  readonly reads: readonly LatestRead[]
  readonly hollow: readonly FalselyAcknowledgedCommit[]
  readonly atRisk: readonly CommitAtRisk[]
  readonly probes: readonly FailedProbe[]
  readonly copies: readonly RejectedCopy[]
}
