import type { AllowedRows } from './allowed-rows.js'
import type { CheckRecord } from './check.js'
import type { ClientEvent, OwnLoad } from './client.js'
import type { Fault, SessionEffect } from './fault-kinds.js'
import type { Gap } from './gap.js'
import type { LakeRead } from './lake-audit.js'
import type { Damage, VersionChange } from './node-control.js'
import type { Reply, Unknown } from './outcome.js'
import { isDiskFull, isNotSent, isSuccess } from './outcome.js'
import type { Plan, Step } from './plan.js'
import type { Prediction } from './prediction.js'
import type { ProtocolTestResult } from './protocol-test.js'
import type { ServerReport } from './server-report.js'
import type { NodeState, StateReport, StateUnavailable } from './state.js'
import type { Statement } from './statement.js'
import type { TargetFacts } from './target.js'

/** The recorded execution of one step. Times are in nanoseconds from goldeneye's monotonic clock. */
export interface StepRecord extends Reply {
  readonly stepIndex: number
  readonly session: string
  readonly invokedNs: bigint
  readonly completedNs: bigint
  /**
   * The query lost its connection, and the session reconnected and continued because it had no
   * state to lose.
   */
  readonly isReopened?: boolean
  /** Set if the response to a COMMIT was lost. `outcomes` then has the result that later reads imply. */
  readonly lostOutcomes?: Reply['outcomes']
  /** The server answered "the outcome is unknown" to this step in several runs in a row. */
  readonly isAlwaysUnknown?: true
  /** Set for a fault step. */
  readonly effect?: SessionEffect
  /** Set on the reference only, if the statement has more than one valid result. */
  readonly allowed?: AllowedRows
  /** Set on the reference of a streamed file, if no other order of rows explains a difference from this result. */
  readonly isOrderSettled?: true
  /** The result of the statement's protocol test. Only for a subject that speaks the protocol. */
  readonly protocolTest?: ProtocolTestResult
  /** The problems that the server logged during this step. Undefined if its log is not monitored. */
  readonly reports?: readonly ServerReport[]
}

/** The reply of a node that did not have the earlier writes yet. */
export interface StaleReply {
  readonly record: StepRecord
  /** The writes without which the reference gives this reply. Undefined if the node was seen to be behind, but none were found. */
  readonly unseen: readonly number[] | undefined
  /** The objects that the statement may have changed while its node was seen to be behind. */
  readonly tainted?: { readonly names: readonly string[]; readonly isEverything: boolean }
}

/**
 * The recorded execution of one plan on one target: the outcome of each step, in order, and the
 * final state.
 */
export interface History {
  readonly target: TargetFacts
  readonly records: readonly StepRecord[]
  /** One report per node. Empty if the state was not read. */
  readonly state: readonly (StateReport | StateUnavailable)[]
  /** The step counts at which the state was also read. `state` has those objects too (`qualifyKey`). */
  readonly statePoints?: readonly number[]
  /** The reads of single tables within the case. `state` has their rows too. */
  readonly tableReads?: readonly TableRead[]
  /** What the target was not asked, by the oracle that needed it. */
  readonly unasked?: readonly (Gap & { readonly oracle: string })[]
  readonly clients?: readonly (readonly ClientEvent[])[]
  /** goldeneye's own load while each group in `clients` ran. */
  readonly ownLoads?: readonly OwnLoad[]
  /** The number of acknowledged writes, by the address that they were sent to. */
  readonly writes?: ReadonlyMap<string, number>
  /** On a cluster, the address to which each session sent its last statement. */
  readonly sessionNodes?: ReadonlyMap<string, string>
  /** How often a statement, a transaction or the whole plan was repeated after a retryable error. */
  readonly retries?: number
  /** The other attempts, if the plan or one of its transactions ran again. */
  readonly rejectedRuns?: readonly History[]
  /** Set if the execution ended before this reply. */
  readonly staleReply?: StaleReply
  /** The faults that the plan's steps injected. Set on the subject only. */
  readonly faults?: readonly FaultRecord[]
  /** Set for a DuckLake client, if the plan has fault steps. */
  readonly lakeReads?: readonly LakeRead[]
  readonly checks?: readonly CheckRecord[]
  /** Set on the subject only, if its connection was lost outside the plan's steps. */
  readonly internalLoss?: InternalLoss
  /** The results that oracles predicted from this history, by oracle name. */
  readonly predictions?: ReadonlyMap<string, readonly Prediction[]>
  /** Set on the reference only, after a wrong outcome. The subject's tables are then compared with this instead of `state`. */
  readonly asAnswered?: AsAnswered
}

/** A run of the reference that followed the subject's answers, including the wrong ones. */
export interface AsAnswered {
  readonly run: History
  /** See `summarizeAnswers`. The run says nothing about a history with other answers, such as a rerun of the reference. */
  readonly answers: string
  /** The steps of the statements and transactions that ended differently on the two sides. */
  readonly diverged: readonly number[]
  /** The unqualified names of the objects whose contents those answers leave open. */
  readonly undetermined: readonly string[]
  readonly unrepeated?: Unrepeated
}

/** Which statements succeeded, and the transaction status after each step. */
export function summarizeAnswers({ records }: History): string {
  return records.map(({ outcomes, status }) => [status, ...outcomes.map(isSuccess)]).join(';')
}

export interface TableRead {
  /** The number of steps that were executed before it. */
  readonly point: number
  readonly tables: readonly string[]
  readonly skipped?: Pick<Gap, 'reason' | 'because'>
  /** What each node returned, if one of them could not be read. */
  readonly failed?: readonly NodeState[]
}

/** A table that must be compared within a case, because a later statement may erase a difference. */
export interface RequiredRead {
  /** The unqualified name, in lower case. */
  readonly table: string
  /** The number of steps before the read. */
  readonly point: number
  /** Its writes were committed and erased with no moment in between at which all sessions were idle. */
  readonly isImpossible?: true
}

/** One of goldeneye's own statements, such as the cleanup of a case, that lost its connection. */
export interface InternalLoss {
  readonly statements: readonly Statement[]
  readonly outcome: Unknown
  /** Nothing listened at the server's address afterwards. */
  readonly isDown: boolean
}

export interface Evidence {
  /** Set if `plan` may have a ROLLBACK in place of a lost COMMIT. */
  readonly sentPlan?: Plan
  readonly plan: Plan
  readonly reference: History
  readonly subject: History
  /** Set if clients ran concurrently on the subject. `plan` is then a serial order of the same statements. */
  readonly concurrent?: Concurrent
  /**
   * The faults injected into nodes or connections, such as `stop-replication, kill`. Undefined if
   * there were none.
   */
  readonly faults?: string
  /**
   * The nondeterministic results, which are not evidence of a bug. Set once the reference has rerun
   * the plan.
   */
  readonly unrepeated?: Unrepeated
  /** The subject's permitted rejections (`Statement.mayReject`). The reference skipped those steps. */
  readonly rejected?: readonly StepRecord[]
  /** Set once the reference has been asked whether the order of rows explains the differences. */
  readonly choices?: Choices
  /** The first step at which the reference itself is wrong. `steps.length` means the final state. */
  readonly upstreamFrom?: number
  /** The tables that the reference's bug has damaged. Undefined if it may have affected any. */
  readonly upstreamTables?: readonly string[]
  /** Only a model contradicts the reference, and it also contradicts the subject. The model may be the one that is wrong, so the two sides are still compared. */
  readonly isUpstreamByModel?: boolean
  /** Set for a window of a streamed file, whose tables are read between the windows. */
  readonly isWindow?: boolean
}

/** How the reference follows the subject in statements that may choose their rows. */
export interface Choices {
  /** The SQL that the reference runs for these steps. It only adds an order. */
  readonly reordered: ReadonlyMap<Step, string>
  readonly unverified: readonly Gap[]
}

export const NO_CHOICES: Choices = { reordered: new Map(), unverified: [] }

/** The results that changed when the reference ran a plan a second time. */
export interface Unrepeated {
  readonly answers: readonly UnrepeatedAnswer[]
  /** The objects in the final state that changed, as `kind:name`. */
  readonly objects: readonly string[]
  /**
   * The tables among `objects` whose number of rows did not change, with the names of the columns that
   * did. The other columns are still compared. `ALL_VOLATILE` stands for every column.
   */
  readonly columns?: ReadonlyMap<string, readonly string[]>
  /** By the key of a table's varying values: the invariants of its columns that chance may break. */
  readonly waived?: ReadonlyMap<string, readonly string[]>
}

/** A reference result that is partly nondeterministic. The stable part is still compared. */
export interface UnrepeatedAnswer {
  readonly stepIndex: number
  /** The zero-based index of the result among the step's outcomes. */
  readonly answer: number
  readonly columns: readonly number[]
  /** The invariants of its varying columns that chance may break. */
  readonly waived?: readonly string[]
  /** What else changed, apart from `columns`. Each value implies the ones listed before it. */
  readonly beyond?: 'order' | 'contents' | 'number' | 'success'
}

export interface Concurrent {
  readonly plan: Plan
  readonly clients: readonly (readonly ClientEvent[])[]
  readonly ownLoads?: readonly OwnLoad[]
  /**
   * For each step, the commit position of the state that it reads. Undefined for steps that no
   * client sent.
   */
  readonly positions: readonly (number | undefined)[]
  /** The number of executed statements that the serial plan omits, by reason. */
  readonly leftOut: readonly { readonly because: string; readonly count: number }[]
}

/** Returns the transaction status that a step's session had before the step. */
export function statusBefore(
  { records }: History,
  stepIndex: number,
): NonNullable<StepRecord['status']> {
  const { session = '' } = records[stepIndex] ?? {}
  return records.slice(0, stepIndex).findLast((one) => concernsSession(one, session))?.status ?? 'I'
}

/** Lists the steps of the explicit transaction that a step belongs to, including those that begin and end it. */
export function findTransactionSteps({ records }: History, stepIndex: number): readonly number[] {
  const { session = '' } = records[stepIndex] ?? {}
  let steps: number[] = []
  for (const [at, record] of records.entries()) {
    if (!concernsSession(record, session)) continue
    steps.push(at)
    if ((record.status ?? 'I') !== 'I') continue
    if (at >= stepIndex) return steps.length > 1 ? steps : []
    steps = []
  }
  return steps
}

function concernsSession(record: StepRecord, session: string): boolean {
  return record.effect ? record.effect.lost.includes(session) : record.session === session
}

/** False if the run has no reference, or if the reference's client library cannot read the result. */
export function hasAnswer(record: StepRecord | undefined): boolean {
  const outcomes = record?.outcomes ?? []
  return outcomes.length > 0 && !outcomes.some((one) => one.kind === 'error' && one.isUnread)
}

/** Whether the reference gave a result that the subject can be compared with. */
export function isUsableReference({ outcomes }: StepRecord): boolean {
  return outcomes.every((outcome) => {
    if (outcome.kind !== 'error') return outcome.kind === 'rows' || outcome.kind === 'done'
    return outcome.errorClass !== 'internal' && !isNotSent(outcome) && !isDiskFull(outcome)
  })
}

/** Returns the response to the planned protocol mode of a step that was sent again in another one. */
export function asPlanned(record: StepRecord): StepRecord {
  return record.modeRejection ? { ...record, outcomes: [record.modeRejection] } : record
}

export function endsSession(record: StepRecord): boolean {
  return !record.isReopened && isUnfinished(record)
}

/** Whether a response is missing or was not read to its end. One with a status was, even if a part of it was invalid. */
export function isUnfinished({
  outcomes,
  status,
}: Pick<StepRecord, 'outcomes' | 'status'>): boolean {
  return outcomes.some(
    ({ kind }) => kind === 'unknown' || (kind === 'violation' && status === undefined),
  )
}

/** One fault on the subject, from its injection to the recovery. */
export interface FaultRecord {
  readonly stepIndex: number
  readonly action: Fault['action']
  readonly nodes: readonly { readonly name: string; readonly address: string | undefined }[]
  /** Why the fault proves nothing, such as a command that had no effect. */
  readonly unverified?: string
  /** The number of steps that were executed before the fault ended. */
  readonly recoveredAt?: number
  /** The case's writes that were acknowledged between `start-recovery` and a healthy cluster. */
  readonly writesInRecovery?: number
  readonly versions?: VersionChange
  readonly damage?: Damage
  /** Set if a damaged node did not serve its state, which is a valid reaction. */
  readonly isRefused?: true
  /** The state of an intact node, and then that of the damaged node or the restored server at the same time. */
  readonly states?: readonly NodeState[]
  /** How the cluster failed to cope with the fault. */
  readonly failure?: {
    readonly code: 'no-takeover' | 'no-recovery' | 'writes-not-resumed'
    readonly detail: string
  }
}

/** If a statement was sent and got no response, a failed login may be the result of a crash, which must be reported. */
export function hasOnlyFailedLogins({ records, internalLoss }: History): boolean {
  const unknown = records
    .flatMap(({ outcomes }) => outcomes)
    .filter((one) => one.kind === 'unknown')
  return (
    !internalLoss &&
    unknown.some(({ isOpened }) => isOpened === false) &&
    unknown.every(({ isSent }) => isSent === false)
  )
}
