import type { AllowedRows } from './allowed-rows.js'
import type { CheckRecord } from './check.js'
import type { ClientEvent, OwnLoad } from './client.js'
import type { Reply } from './outcome.js'
import type { Plan } from './plan.js'
import type { Prediction } from './prediction.js'
import type { ServerReport } from './server-report.js'
import type { StateReport, StateUnavailable } from './state.js'
import type { TargetFacts } from './target.js'

/** The recorded execution of one step. Times are nanoseconds of one monotonic clock of goldeneye's process. */
export interface StepRecord extends Reply {
  readonly stepIndex: number
  readonly session: string
  readonly invokedNs: bigint
  readonly completedNs: bigint
  /** This query lost its connection, and the session went on with a new one. It had no state to lose. */
  readonly isReopened?: boolean
  /** Only of the reference, where the statement's answer is one of several right ones. */
  readonly allowed?: AllowedRows
  /** What the server has reported of itself meanwhile; undefined where its log is not followed. */
  readonly reports?: readonly ServerReport[]
}

/** The recorded invocations and outcomes of one plan on one target, in step order, and its state at the end. */
export interface History {
  readonly target: TargetFacts
  readonly records: readonly StepRecord[]
  /** One report for each node; empty where the state was not read. */
  readonly state: readonly (StateReport | StateUnavailable)[]
  readonly clients?: readonly (readonly ClientEvent[])[]
  /** How busy goldeneye was while each of these groups ran. */
  readonly ownLoads?: readonly OwnLoad[]
  readonly checks?: readonly CheckRecord[]
  /** What oracles have computed from the history for their own use, by the oracle's name. */
  readonly predictions?: ReadonlyMap<string, readonly Prediction[]>
}

export interface Evidence {
  readonly plan: Plan
  readonly reference: History
  readonly subject: History
  /** Set where clients ran concurrently on the subject. `plan` is then a serial order of the same statements. */
  readonly concurrent?: Concurrent
  /** What was done to nodes or connections meanwhile, such as `stop-replication, kill`; undefined where nothing was. */
  readonly faults?: string
  /** Set once the reference has run the plan again: what it answered otherwise, so that it proves nothing. */
  readonly unrepeated?: Unrepeated
  /** The first step at which the reference itself is wrong. The number of steps stands for the final state. */
  readonly upstreamFrom?: number
}

/** What the reference did not repeat when it ran a plan again. */
export interface Unrepeated {
  readonly answers: readonly UnrepeatedAnswer[]
  /** Objects of the end state, by `kind:name`. */
  readonly objects: readonly string[]
}

/** An answer of the reference of which a part changes from one run to the next. The rest of it is still compared. */
export interface UnrepeatedAnswer {
  readonly stepIndex: number
  /** The position of the answer among those of the step, from 0. */
  readonly answer: number
  readonly columns: readonly number[]
  /** What has changed beside these columns. Each of them includes those before it. */
  readonly beyond?: 'order' | 'contents' | 'number' | 'success'
}

export interface Concurrent {
  readonly plan: Plan
  readonly clients: readonly (readonly ClientEvent[])[]
  readonly ownLoads?: readonly OwnLoad[]
  /** For each step: the position of the state that it reads; undefined where it is not a client's. */
  readonly positions: readonly (number | undefined)[]
  /** How many statements of the run are not in the serial plan, by reason. */
  readonly leftOut: readonly { readonly because: string; readonly count: number }[]
}

/** The transaction status of a step's session before that step. */
export function statusBefore(
  { records }: History,
  stepIndex: number,
): NonNullable<StepRecord['status']> {
  const { session } = records[stepIndex] ?? {}
  return records.slice(0, stepIndex).findLast((one) => one.session === session)?.status ?? 'I'
}

/** False where there is no reference, and where its bindings cannot read the answer. */
export function hasAnswer(record: StepRecord | undefined): boolean {
  const outcomes = record?.outcomes ?? []
  return outcomes.length > 0 && !outcomes.some((one) => one.kind === 'error' && one.isUnread)
}
