import { isOutage } from '../../compare/outage.js'
import { TargetLost } from '../../core/errors.js'
import type { History } from '../../core/history.js'
import { OWN_SESSION } from '../../core/liveness-check.js'
import { isSuccess } from '../../core/outcome.js'
import type { CaseId } from '../../core/plan.js'
import type { Oracle } from '../../core/verdict.js'
import type { CutShort } from '../../execute/both-sides/cut-short.js'
import { ReconnectingTarget } from '../../execute/both-sides/reconnecting-target.js'
import { hasCrashed } from '../../execute/both-sides/reference-crash.js'
import type { Sides, TrialSettings, WorkerWatch } from '../../execute/both-sides/trial-settings.js'
import {
  buildLossMismatch,
  isConclusiveWithoutRerun,
  isUnanswered,
  unanswered,
} from '../../execute/both-sides/unanswered.js'
import { isDroppedCommit } from '../../execute/dropped-commits.js'
import { findLostOutcome, isCommitText } from '../../execute/ends-connection.js'
import type { LostConnection, PlanProgress } from '../../execute/execute.js'
import type { KnownDifferences } from '../excuse/known/known-differences.js'
import type { CaseDifference } from '../group/case-difference.js'
import { hasReconnected, listCaseDifferences } from '../group/differences.js'
import type { Observation } from '../group/finding.js'
import { getCulpritSql } from '../group/identity/signature.js'
import type { WaitingDifference } from '../group/queue.js'
import {
  appendToPreviousPlan,
  type CaseLoss,
  describeObservation,
  getLostSql,
  isUnsentAlone,
  joinLosses,
  judgeLostConnection,
} from './lost-connection.js'
import { DeadlinePassed } from './trial-deadline.js'

/**
 * After this many lost connections with the endpoint immediately reachable again, assume that its
 * statements end sessions rather than the process.
 */
const SURVIVED_ENOUGH = 3

/** A statement that goes unanswered this many times in a run is a finding, even if it succeeds when rerun. */
const LOST_OFTEN = 3

/** Logs a lost connection before anything else is done about it, because the server may never come back. */
type LogLoss = (
  seen: Pick<CaseDifference, 'oracle' | 'mismatch'>,
  text: string,
  from: CaseId,
) => void

/** Tracks the statements that the subject never answered, both from cases and goldeneye's internal ones. */
export class Losses {
  private from: CaseId = { workload: '', seed: '', index: 0 }
  private waiting: CaseLoss[] = []
  /**
   * The latest loss assumed to have ended only a session, and how many losses the subject had
   * survived by then.
   */
  private harmless: (CaseLoss & { readonly survived: number }) | undefined
  /** The first loss since the subject last survived one. */
  private unsurvived: (CaseLoss & { readonly survived: number }) | undefined
  /** How often each statement text went unanswered. */
  private readonly times = new Map<string, number>()
  /** Hangs are counted together, because a race in the server hits a different statement each time. */
  private hangs = 0
  /** The statement texts that were logged when their connection was lost. */
  private readonly written = new Set<string>()
  /** The texts of all lost statements. */
  private readonly tracked = new Set<string>()
  /** The unanswered statement under triage. Its reruns are expected to lose connections too. */
  private investigated: WaitingDifference | undefined
  /** The start of the latest case whose first statement succeeded. The subject was alive then. */
  private reachedNs = 0n
  /** The plan that ran last on the subject. It is blamed for at most one lost connection. */
  private last: PlanProgress | undefined
  private readonly suspects = new Suspects()

  constructor(
    private readonly sides: Sides,
    private readonly oracles: readonly Oracle[],
    private readonly known: KnownDifferences,
    private readonly logLoss: LogLoss,
  ) {}

  get isInvestigated(): boolean {
    return this.investigated !== undefined
  }

  begin(from: CaseId): void {
    this.from = from
  }

  answered(progress: PlanProgress): void {
    this.last = progress
    this.suspects.markRerun(this.from)
    this.reached(progress)
  }

  watchWorker(from: CaseId): WorkerWatch {
    this.from = from
    this.last = undefined
    this.suspects.begin(from)
    return {
      onStep: (progress) => this.suspects.advance(from, progress),
      onLost: (lost) => this.addConcurrent(lost, from),
      end: (hasPassed) => this.suspects.end(from, hasPassed),
    }
  }

  private addConcurrent(lost: LostConnection, id?: CaseId): void {
    const { subject } = this.sides
    if (subject instanceof ReconnectingTarget) subject.isSuspect = true
    const loss = { lost, from: id ?? this.from }
    if (id) this.noteUnsurvived(loss)
    this.tracked.add(getLostSql(lost))
    if (this.suspects.lose(loss, id)) this.log(loss)
  }

  private noteUnsurvived(loss: CaseLoss): void {
    const { subject } = this.sides
    if (subject instanceof ReconnectingTarget && this.unsurvived?.survived !== subject.survived)
      this.unsurvived = { ...loss, survived: subject.survived }
  }

  /**
   * Returns the statement after which a subject stayed down, if it had survived its earlier lost connections.
   * The findings for those have the same symptom, so the crash would only count as their repeat.
   */
  async findFinalCrash(
    because: CutShort | undefined,
    settings: TrialSettings,
  ): Promise<WaitingDifference | undefined> {
    const {
      unsurvived,
      sides: { subject },
    } = this
    if (!(because instanceof TargetLost && subject instanceof ReconnectingTarget) || !subject.gone)
      return undefined
    if (!unsurvived || unsurvived.survived === 0 || unsurvived.survived !== subject.survived)
      return undefined
    const all = await this.found(unsurvived.lost, unsurvived.from, settings)
    return all.find(({ difference }) => difference.key.kind === 'crash' && !difference.known)
  }

  private log({ lost, from }: CaseLoss): void {
    const text = getLostSql(lost)
    const mismatch = buildLossMismatch(lost, this.sides.profile)
    this.written.add(text)
    this.logLoss({ oracle: unanswered, mismatch }, text, from)
  }

  reached({ records: [first] }: Pick<History, 'records'>): void {
    if (first?.outcomes.some(isSuccess) && first.invokedNs > this.reachedNs)
      this.reachedNs = first.invokedNs
  }

  /**
   * Whether the subject has responded since this statement. If so, the statement is not why the
   * subject is gone.
   */
  private hasRespondedSince(waiting: WaitingDifference): boolean {
    const completedNs = getMismatchCompletedNs(waiting)
    return hasReconnected(waiting.difference) || (completedNs > 0n && completedNs < this.reachedNs)
  }

  add(asLost: LostConnection): void {
    const { from, suspects } = this
    const { subject } = this.sides
    if (suspects.hasRunningCases) {
      this.addConcurrent(asLost)
      return
    }
    // Until a suspect has run again, a lost internal statement only shows that the server is still down.
    if (suspects.hasLosses && !this.last) return
    suspects.convict(from)
    const lost = appendToPreviousPlan(this.last, asLost) ?? asLost
    this.last = undefined
    if (isUnsentAlone(lost)) return
    if (subject instanceof ReconnectingTarget) subject.isSuspect = true
    this.noteUnsurvived({ lost, from })
    const text = getLostSql(lost)
    if (this.investigated || (isCommitText(text) && !isDroppedCommit(lost))) return
    this.tracked.add(text)
    this.times.set(text, (this.times.get(text) ?? 0) + 1)
    // If statements only end sessions, the case's own differences already report these losses.
    // They omit a COMMIT, whose result is inferred from later reads.
    const isReported = !isCommitText(text)
    if (isReported && subject instanceof ReconnectingTarget && survivesLostConnections(subject)) {
      this.harmless = { lost, from, survived: subject.survived }
      return
    }
    this.waiting.push({ lost, from })
    this.log({ lost, from })
  }

  /** Whether a difference is a lost connection that this class reports, or that only found the server gone. */
  isTracked({ mismatch, evidence }: CaseDifference): boolean {
    const record = evidence.subject.records[mismatch.stepIndex ?? -1]
    const isUnsent = record && findLostOutcome(record)?.isSent === false && this.tracked.size > 0
    return (
      mismatch.mismatch === 'crash' &&
      (isUnsent || this.tracked.has(getCulpritSql(mismatch, evidence.plan)))
    )
  }

  /** Whether a difference was already logged when its connection was lost. */
  isWritten({ mismatch, evidence }: CaseDifference): boolean {
    return isUnanswered(mismatch) && this.written.has(getCulpritSql(mismatch, evidence.plan))
  }

  /** Returns a description if the statement was lost too often to be chance, and undefined otherwise. */
  observeRecurring({ mismatch, evidence }: CaseDifference): Observation | undefined {
    const lost = this.times.get(getCulpritSql(mismatch, evidence.plan)) ?? 0
    const times = mismatch.mismatch === 'hang' ? this.hangs : lost
    if (!isUnanswered(mismatch) || times < LOST_OFTEN) return undefined
    const observed = `${mismatch.summary}; ${times} times in this run, but it did not reproduce`
    return { observed, isRecurring: true }
  }

  /**
   * Runs the triage of a difference. If the difference may have crashed the server, connections
   * lost meanwhile are ignored.
   */
  async during<T>(waiting: WaitingDifference, act: () => Promise<T>): Promise<T> {
    if (isConclusiveWithoutRerun(waiting.difference.mismatch)) this.investigated = waiting
    const result = await act().catch((error: unknown) => {
      if (error instanceof DeadlinePassed) this.investigated = undefined
      throw error
    })
    this.investigated = undefined
    return result
  }

  /**
   * Returns the lost connections that are not among their case's differences: a COMMIT whose
   * outcome later reads determine, or an internal statement.
   */
  async beyond(
    seen: readonly CaseDifference[],
    settings: TrialSettings,
  ): Promise<readonly WaitingDifference[]> {
    this.hangs += seen.filter(({ key, known }) => key.kind === 'hang' && !known).length
    const texts = new Set(
      seen.map(({ mismatch, evidence }) => getCulpritSql(mismatch, evidence.plan)),
    )
    const isOpen = ({ lost }: CaseLoss) => !texts.has(getLostSql(lost))
    if (this.harmless && !isOpen(this.harmless)) this.harmless = undefined
    this.settleSuspects(false)
    const open = [...this.waiting.splice(0), ...this.takeFatalLoss()].filter(isOpen)
    if (seen.some(({ mismatch }) => isOutage(mismatch))) return []
    const found: WaitingDifference[] = []
    for (const { lost, from } of open) found.push(...(await this.found(lost, from, settings)))
    return found
  }

  /**
   * Returns the unanswered statements that can no longer be rerun, each with a description. Those
   * that may have crashed the subject come first. An internal statement is omitted if the subject
   * has responded since, because someone may have restarted it.
   */
  async left(
    queue: readonly WaitingDifference[],
    settings: TrialSettings,
    because: CutShort | undefined,
  ) {
    const interrupted = this.investigated ? [this.investigated] : []
    this.investigated = undefined
    this.settleSuspects(true)
    const lost = await this.beyond([], settings)
    return [...interrupted, ...lost, ...queue]
      .filter(({ difference }) => isConclusiveWithoutRerun(difference.mismatch))
      .filter((waiting) => !isInternalStatement(waiting) || !this.hasRespondedSince(waiting))
      .map((waiting) => {
        const isLast = interrupted.includes(waiting) || !this.hasRespondedSince(waiting)
        const isFatal = isLast && because instanceof TargetLost
        const { mismatch } = waiting.difference
        return { waiting, ...describeObservation(mismatch, because, isLast), isFatal }
      })
      .sort((one, other) => Number(other.isFatal) - Number(one.isFatal))
  }

  /** Queues the losses of concurrent cases that did not recur, or that could not be rerun. */
  private settleSuspects(isOver: boolean): void {
    const joint = this.suspects.take(isOver)
    if (!joint || isUnsentAlone(joint.lost)) return
    const text = getLostSql(joint.lost)
    this.times.set(text, (this.times.get(text) ?? 0) + 1)
    this.waiting.push(joint)
  }

  /**
   * Returns the seemingly harmless loss if the subject has been unreachable ever since. If triage
   * sent the statement, no case reports it.
   */
  private takeFatalLoss(): readonly CaseLoss[] {
    const { harmless, sides } = this
    if (!(sides.subject instanceof ReconnectingTarget) || !sides.subject.hasBeenAway) return []
    this.harmless = undefined
    return harmless?.survived === sides.subject.survived ? [harmless] : []
  }

  private async found(
    lost: LostConnection,
    from: CaseId,
    settings: TrialSettings,
  ): Promise<readonly WaitingDifference[]> {
    const { trial } = await judgeLostConnection(lost, this.sides, {
      settings,
      oracles: this.oracles,
    })
    if (hasCrashed(trial.evidence.reference)) return []
    const { all } = listCaseDifferences(trial, this.sides.profile, this.known)
    return all.map((difference) => ({ difference, others: all, trial, from }))
  }
}

/** An internal statement has no timestamps, so use the time of the step before it. */
function getMismatchCompletedNs(waiting: WaitingDifference): bigint {
  const { evidence, mismatch } = waiting.difference
  const stepIndex = (mismatch.stepIndex ?? -1) - Number(isInternalStatement(waiting))
  return evidence.subject.records[stepIndex]?.completedNs ?? 0n
}

export function isInternalStatement({
  difference: { evidence, mismatch },
}: WaitingDifference): boolean {
  return evidence.plan.steps[mismatch.stepIndex ?? -1]?.session === OWN_SESSION
}

/** Whether the subject stays reachable after losing a connection. */
function survivesLostConnections({ survived, hasBeenAway }: ReconnectingTarget): boolean {
  return survived >= SURVIVED_ENOUGH && !hasBeenAway
}

/** A case that runs concurrently with others. */
interface RunningCase {
  progress?: PlanProgress
  /** The first connection that the case lost. */
  lost?: LostConnection
  /** Its steps, followed by an internal statement that was lost meanwhile and may have been its own. */
  lostInternal?: LostConnection
  /** Whether any connection was lost while the case ran. */
  isDisturbed?: boolean
}

/**
 * A server that dies closes the connections of all workers, so none of them can be blamed alone.
 * This class holds their losses until each case has run again by itself.
 */
class Suspects {
  private readonly running = new Map<CaseId, RunningCase>()
  private losses: CaseLoss[] = []
  /** A lost internal statement. It is reported by itself if no case turns out to have noticed anything. */
  private internal: CaseLoss | undefined
  /** The case that lost a statement first. The joint loss is reported under its name. */
  private first: CaseId | undefined
  private readonly notRerun = new Set<CaseId>()

  get hasLosses(): boolean {
    return this.losses.length > 0
  }

  get hasRunningCases(): boolean {
    return this.running.size > 0
  }

  begin(id: CaseId): void {
    this.running.set(id, {})
  }

  advance(id: CaseId, progress: PlanProgress): void {
    Object.assign(this.running.get(id) ?? {}, { progress })
  }

  /**
   * Without `id`, the statement was an internal one, and it is unknown which worker sent it. Returns
   * whether this is the first case with a loss.
   */
  lose(loss: CaseLoss, id?: CaseId): boolean {
    const isFirst = id !== undefined && this.first === undefined
    this.first ??= id
    if (!id) this.internal ??= loss
    for (const [other, one] of this.running) {
      one.isDisturbed = true
      if (other === id) one.lost ??= loss.lost
      if (!id) one.lostInternal ??= appendToPreviousPlan(one.progress, loss.lost)
    }
    return isFirst
  }

  /** Returns whether the case has to run again, alone. */
  end(id: CaseId, hasPassed: boolean): boolean {
    const { lost: own, lostInternal, isDisturbed = false } = this.running.get(id) ?? {}
    this.running.delete(id)
    const lost = own ?? (hasPassed ? undefined : lostInternal)
    if (!lost) return isDisturbed && !hasPassed
    this.losses.splice(id === this.first ? 0 : this.losses.length, 0, { lost, from: id })
    this.notRerun.add(id)
    return true
  }

  /** Records that the server has received a statement of this case while no other case ran. */
  markRerun(id: CaseId): void {
    this.notRerun.delete(id)
  }

  /** Records that a case lost a connection while it ran alone. If it is a suspect, that clears the others. */
  convict(id: CaseId): void {
    if (this.losses.some(({ from }) => from === id)) this.take(true)
  }

  /** Returns the unexplained losses as one, once every suspect has run again or the run is over. */
  take(isOver: boolean): CaseLoss | undefined {
    if (this.running.size > 0 || (!isOver && this.notRerun.size > 0)) return undefined
    const joint = joinLosses(this.losses) ?? this.internal
    this.losses = []
    this.internal = undefined
    this.first = undefined
    this.notRerun.clear()
    return joint
  }
}
