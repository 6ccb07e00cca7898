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
import type { WaitingDifference } from '../group/queue.js'
import { getCulpritSql } from '../key/culprit.js'
import { type CaseLoss, InFlight } from './in-flight.js'
import {
  appendToPreviousPlan,
  describeObservation,
  getLostSql,
  isUnsentAlone,
  judgeLostConnection,
} from './lost-connection.js'
import { DeadlinePassed } from './trial-deadline.js'

/**
 * After this many lost connections with the endpoint immediately reachable again, assume that its
 * statements end sessions rather than the process.
 */
const SURVIVED_ENOUGH = 3

/** This many hangs in a run are a finding, even if none recurs. A race hits a different statement each time. */
const HANGS_MAX = 3

/** Logs a lost connection before anything else is done about it, because the server may never come back. */
type LogLoss = (
  seen: Pick<CaseDifference, 'oracle' | 'mismatch'>,
  text: string,
  from: CaseId,
) => void

/** Tracks the statements that the subject never answered, both from cases and goldeneye's internal ones. */
export class Losses {
  /** The case to which lost connections are attributed. */
  from: CaseId = { workload: '', seed: '', index: 0 }
  /** The unanswered statement under triage. Its reruns are expected to lose connections too. */
  investigated: WaitingDifference | undefined
  private readonly waiting: CaseLoss[] = []
  /**
   * The first loss that the subject is not known to have survived, and how many it had survived before. `isHeld`
   * is set while it is assumed to have ended only a session.
   */
  private unsurvived: (CaseLoss & { readonly survived: number; isHeld?: boolean }) | undefined
  private hangs = 0
  /** The texts of all lost statements, and whether each was logged when its connection was lost. */
  private readonly texts = new Map<string, boolean>()
  /** The start of the latest case whose first statement succeeded. The subject was alive then. */
  private reachedNs = 0n
  /** The plan that ran last on the subject. It is blamed for at most one lost connection. */
  private last: PlanProgress | undefined
  private readonly inFlight = new InFlight()
  private readonly subject: ReconnectingTarget | undefined

  constructor(
    private readonly sides: Sides,
    private readonly oracles: readonly Oracle[],
    private readonly known: KnownDifferences,
    private readonly logLoss: LogLoss,
  ) {
    if (sides.subject instanceof ReconnectingTarget) this.subject = sides.subject
  }

  answered(progress: PlanProgress): void {
    this.last = progress
    this.inFlight.notRerun.delete(this.from)
    this.reached(progress)
  }

  reached({ records: [first] }: Pick<History, 'records'>): void {
    if (first?.outcomes.some(isSuccess) && first.invokedNs > this.reachedNs)
      this.reachedNs = first.invokedNs
  }

  watchWorker(from: CaseId): WorkerWatch {
    const running: { progress?: PlanProgress } = {}
    this.from = from
    this.last = undefined
    this.inFlight.running.set(from, running)
    return {
      onStep: (progress) => void Object.assign(running, { progress }),
      onLost: (lost) => this.addConcurrent(lost, from),
      end: (hasPassed) => this.inFlight.end(from, hasPassed),
    }
  }

  private addConcurrent(lost: LostConnection, id?: CaseId): void {
    const loss = { lost, from: id ?? this.from }
    if (id) this.suspect(loss)
    else if (this.subject) this.subject.isSuspect = true
    this.track(loss, this.inFlight.lose(loss, id))
  }

  add(asLost: LostConnection): void {
    const { from, inFlight, subject } = this
    if (inFlight.running.size > 0) {
      this.addConcurrent(asLost)
      return
    }
    // Until a suspect has run again, a lost internal statement only shows that the server is still down.
    if (inFlight.losses.length > 0 && !this.last) return
    // A suspect that loses a connection in its rerun clears the others.
    if (inFlight.losses.some((one) => one.from === from)) inFlight.take(true)
    const lost = appendToPreviousPlan(this.last, asLost) ?? asLost
    this.last = undefined
    if (isUnsentAlone(lost)) return
    this.suspect({ lost, from })
    const isCommit = isCommitText(getLostSql(lost))
    if (this.investigated || (isCommit && !isDroppedCommit(lost))) return
    // If statements only end sessions, the case's own differences already report these losses.
    // They omit a COMMIT, whose result is inferred from later reads.
    const survives = subject && subject.survived >= SURVIVED_ENOUGH && !subject.hasBeenAway
    const isHeld = survives && !isCommit && !isServerDown(lost)
    if (!isHeld) this.waiting.push({ lost, from })
    else if (this.unsurvived) this.unsurvived.isHeld = true
    this.track({ lost, from }, !isHeld)
  }

  private suspect(loss: CaseLoss): void {
    const { subject, unsurvived } = this
    if (!subject) return
    subject.isSuspect = true
    if (unsurvived?.survived !== subject.survived || isServerDown(unsurvived.lost) === false)
      this.unsurvived = { ...loss, survived: subject.survived }
  }

  private track({ lost, from }: CaseLoss, isLogged: boolean): void {
    const text = getLostSql(lost)
    this.texts.set(text, isLogged || this.texts.get(text) === true)
    const mismatch = buildLossMismatch(lost, this.sides.profile)
    if (isLogged) this.logLoss({ oracle: unanswered, mismatch }, text, from)
  }

  /** Whether a difference is a lost connection that this class reports, or that only found the server gone. */
  isTracked({ mismatch, evidence }: CaseDifference): boolean {
    const record = evidence.subject.records[mismatch.stepIndex ?? -1]
    const isUnsent = record && findLostOutcome(record)?.isSent === false && this.texts.size > 0
    return (
      mismatch.mismatch === 'crash' &&
      (isUnsent || this.texts.has(getCulpritSql(mismatch, evidence.plan)))
    )
  }

  /** Whether a difference was already logged when its connection was lost. */
  isWritten({ mismatch, evidence }: CaseDifference): boolean {
    return isUnanswered(mismatch) && this.texts.get(getCulpritSql(mismatch, evidence.plan)) === true
  }

  /** Returns a description if there were too many hangs to be chance, and undefined otherwise. */
  observeRecurring({ mismatch }: CaseDifference): Observation | undefined {
    if (mismatch.mismatch !== 'hang' || this.hangs < HANGS_MAX) return undefined
    const observed = `${mismatch.summary}; ${this.hangs} times in this run, but it did not reproduce`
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
    this.collect(false)
    if (this.unsurvived && !isOpen(this.unsurvived)) this.unsurvived.isHeld = false
    const open = this.waiting.splice(0).filter(isOpen)
    if (seen.some(({ mismatch }) => isOutage(mismatch))) return []
    const found: WaitingDifference[] = []
    for (const loss of open) found.push(...(await this.judge(loss, settings)))
    return found
  }

  /**
   * Queues the losses of concurrent cases that did not recur or could not be rerun, and a held one after which the
   * subject was unreachable. If triage sent that statement, no case reports it.
   */
  private collect(isOver: boolean): void {
    const joint = this.inFlight.take(isOver)
    if (joint && !isUnsentAlone(joint.lost)) this.waiting.push(joint)
    const { unsurvived, subject } = this
    if (!unsurvived?.isHeld || !subject?.hasBeenAway) return
    unsurvived.isHeld = false
    if (unsurvived.survived === subject.survived) this.waiting.push(unsurvived)
  }

  /**
   * Returns the unanswered statements that can no longer be rerun, each with a description. Those
   * that may have crashed the subject come first.
   */
  async left(
    queue: readonly WaitingDifference[],
    settings: TrialSettings,
    because: CutShort | undefined,
  ) {
    const interrupted = this.investigated ? [this.investigated] : []
    this.investigated = undefined
    this.collect(true)
    return [...interrupted, ...(await this.beyond([], settings)), ...queue]
      .filter(({ difference }) => isConclusiveWithoutRerun(difference.mismatch))
      .map((waiting) => {
        const isLast = interrupted.includes(waiting) || !this.hasRespondedSince(waiting.difference)
        return { waiting, ...describeObservation(waiting.difference.mismatch, because, isLast) }
      })
      .sort((one, other) => Number(other.isServerLost ?? false) - Number(one.isServerLost ?? false))
  }

  /** If the subject has responded since a statement, that statement is not why it is gone. */
  private hasRespondedSince(difference: CaseDifference): boolean {
    const { records } = difference.evidence.subject
    const { stepIndex = -1 } = difference.mismatch
    // An internal statement has no timestamps, so use the time of the step before it.
    const at = stepIndex - Number(records[stepIndex]?.session === OWN_SESSION)
    const completedNs = records[at]?.completedNs ?? 0n
    return hasReconnected(difference) || (completedNs > 0n && completedNs < this.reachedNs)
  }

  /**
   * Returns the statement after which a subject stayed down, if it had survived its earlier lost connections.
   * The findings for those have the same symptom, so the crash would only count as their repeat.
   */
  async findFinalCrash(
    because: CutShort | undefined,
    settings: TrialSettings,
  ): Promise<WaitingDifference | undefined> {
    const { unsurvived, subject } = this
    if (!(because instanceof TargetLost) || !subject?.gone) return undefined
    if (!unsurvived?.survived || unsurvived.survived !== subject.survived) return undefined
    const all = await this.judge(unsurvived, settings)
    return all.find(({ difference }) => difference.key.kind === 'crash' && !difference.known)
  }

  private async judge(
    { lost, from }: CaseLoss,
    settings: TrialSettings,
  ): Promise<readonly WaitingDifference[]> {
    const { sides, oracles, known } = this
    const { trial } = await judgeLostConnection(lost, sides, { settings, oracles })
    if (hasCrashed(trial.evidence.reference)) return []
    const { all } = listCaseDifferences(trial, sides.profile, known)
    return all.map((difference) => ({ difference, others: all, trial, from }))
  }
}

function isServerDown({ records }: LostConnection): boolean | undefined {
  const last = records.at(-1)
  return last && findLostOutcome(last)?.isServerDown
}
