import type { LostConnection, PlanProgress } from '../execute/execute.js'
import { isOutage } from '../judge/outage.js'
import { OWN_SESSION } from '../model/after-answer.js'
import { TargetLost } from '../model/errors.js'
import type { History } from '../model/history.js'
import { isSuccess } from '../model/outcome.js'
import type { CaseId } from '../model/plan.js'
import type { Oracle } from '../model/verdict.js'
import type { CutShort } from '../trial/cut-short.js'
import { PatientTarget } from '../trial/patient-target.js'
import { hasCrashed } from '../trial/reference-crash.js'
import type { Sides, TrialSettings } from '../trial/trial.js'
import type { KnownDifferences } from './accepted/known-differences.js'
import { type CaseDifference, differencesIn, isSurvived } from './differences.js'
import { culprit } from './identity/signature.js'
import { foundLoss, lossMismatch, lostStatement, observedText } from './loss.js'
import { behind, isUnsentAlone } from './own-losses.js'
import type { WaitingDifference } from './queue.js'
import { DeadlinePassed } from './trial-deadline.js'
import { isSureAtOnce, isUnanswered, unanswered } from './unanswered.js'

/** After this many lost connections with the endpoint reachable at once, its statements end sessions, not its process. */
const SURVIVED_ENOUGH = 3

/** When a statement was not answered this often in a run, that is a finding, even if it is answered when it is run again. */
const LOST_OFTEN = 3

/** Called before anything else is done about a lost connection, because the server may never come back. */
type WriteDown = (
  seen: Pick<CaseDifference, 'oracle' | 'mismatch'>,
  text: string,
  from: CaseId,
) => void

interface Loss {
  readonly lost: LostConnection
  readonly from: CaseId
}

/** The statements that the subject never answered: of the cases, and those that goldeneye sends for itself. */
export class Losses {
  private from: CaseId = { workload: '', seed: '', index: 0 }
  private waiting: Loss[] = []
  /** The latest one that was taken for the end of a session only, and how many the subject had survived by then. */
  private harmless: (Loss & { readonly survived: number }) | undefined
  /** By the text of a statement: how often it was not answered. */
  private readonly times = new Map<string, number>()
  /** A race in the server hits another statement each time, so hangs are counted together. */
  private hangs = 0
  /** The texts that were written down when their connection was lost. */
  private readonly written = new Set<string>()
  /** The unanswered statement that is run again just now, so that it is lost again. */
  private investigated: WaitingDifference | undefined
  /** The start of the latest case whose first statement succeeded. The subject was alive then. */
  private reachedNs = 0n
  /** The plan that ran last on the subject. It is blamed for at most one lost connection. */
  private last: PlanProgress | undefined

  constructor(
    private readonly sides: Sides,
    private readonly oracles: readonly Oracle[],
    private readonly known: KnownDifferences,
    private readonly writeDown: WriteDown,
  ) {}

  get isInvestigated(): boolean {
    return this.investigated !== undefined
  }

  begin(from: CaseId): void {
    this.from = from
  }

  answered(progress: PlanProgress): void {
    this.last = progress
    this.reached(progress)
  }

  reached({ records: [first] }: Pick<History, 'records'>): void {
    if (first?.outcomes.some(isSuccess) && first.invokedNs > this.reachedNs)
      this.reachedNs = first.invokedNs
  }

  /** Whether the subject has answered since this statement. Then the statement is not why it is lost. */
  private isOutlived(waiting: WaitingDifference): boolean {
    const completedNs = completedNsOf(waiting)
    return isSurvived(waiting.difference) || (completedNs > 0n && completedNs < this.reachedNs)
  }

  add(asLost: LostConnection, from = this.from): void {
    const { subject, profile } = this.sides
    const lost = behind(this.last, asLost) ?? asLost
    this.last = undefined
    if (isUnsentAlone(lost)) return
    if (subject instanceof PatientTarget) subject.isSuspect = true
    if (this.investigated) return
    const text = lostStatement(lost)
    this.times.set(text, (this.times.get(text) ?? 0) + 1)
    // Where statements end sessions and no process, the differences of the case have them.
    if (subject instanceof PatientTarget && areSurvived(subject)) {
      this.harmless = { lost, from, survived: subject.survived }
      return
    }
    this.written.add(text)
    this.waiting.push({ lost, from })
    this.writeDown({ oracle: unanswered, mismatch: lossMismatch(lost, profile) }, text, from)
  }

  /** Whether a difference was written down when the connection was lost. */
  isWritten({ mismatch, evidence }: CaseDifference): boolean {
    return isUnanswered(mismatch) && this.written.has(culprit(mismatch, evidence.plan))
  }

  /** Says that a statement was lost too often for chance; undefined where it was not. */
  oftenText({ mismatch, evidence }: CaseDifference): string | undefined {
    const lost = this.times.get(culprit(mismatch, evidence.plan)) ?? 0
    const times = mismatch.mismatch === 'hang' ? this.hangs : lost
    if (!isUnanswered(mismatch) || times < LOST_OFTEN) return undefined
    return `${mismatch.summary}; ${times} times in this run, and not when it was run again`
  }

  /** Looks into a difference. If the server may have ended by it, what is lost meanwhile is no news. */
  async during<T>(waiting: WaitingDifference, act: () => Promise<T>): Promise<T> {
    if (isSureAtOnce(waiting.difference.mismatch)) this.investigated = waiting
    const result = await act().catch((error: unknown) => {
      if (error instanceof DeadlinePassed) this.investigated = undefined
      throw error
    })
    this.investigated = undefined
    return result
  }

  /**
   * The lost connections that are not among the differences of their case: a COMMIT of which later reads tell whether it was done,
   * or a statement of goldeneye's own.
   */
  async beyond(
    seen: readonly CaseDifference[],
    settings: TrialSettings,
  ): Promise<readonly WaitingDifference[]> {
    this.hangs += seen.filter(({ key, known }) => key.kind === 'hang' && !known).length
    const texts = new Set(seen.map(({ mismatch, evidence }) => culprit(mismatch, evidence.plan)))
    const isOpen = ({ lost }: Loss) => !texts.has(lostStatement(lost))
    if (this.harmless && !isOpen(this.harmless)) this.harmless = undefined
    const open = [...this.waiting.splice(0), ...this.fatal()].filter(isOpen)
    if (seen.some(({ mismatch }) => isOutage(mismatch))) return []
    const found: WaitingDifference[] = []
    for (const { lost, from } of open) found.push(...(await this.found(lost, from, settings)))
    return found
  }

  /**
   * What was never answered and can be run no more, with the sentence for each. What may have ended the subject comes first. A
   * statement of goldeneye's own is left out if the subject has answered since: somebody may have restarted it.
   */
  async left(
    queue: readonly WaitingDifference[],
    settings: TrialSettings,
    because: CutShort | undefined,
  ) {
    const interrupted = this.investigated ? [this.investigated] : []
    this.investigated = undefined
    const lost = await this.beyond([], settings)
    return [...interrupted, ...lost, ...queue]
      .filter(({ difference }) => isSureAtOnce(difference.mismatch))
      .filter((waiting) => !isOwnStatement(waiting) || !this.isOutlived(waiting))
      .map((waiting) => {
        const isLast = interrupted.includes(waiting) || !this.isOutlived(waiting)
        const isFatal = isLast && because instanceof TargetLost
        const observed = observedText(waiting.difference.mismatch, because, isLast)
        return { waiting, observed, isFatal }
      })
      .sort((one, other) => Number(other.isFatal) - Number(one.isFatal))
  }

  /** The loss that seemed harmless, if the subject has not been reachable after it. No case has it where an investigation sent it. */
  private fatal(): readonly Loss[] {
    const { harmless, sides } = this
    if (!(sides.subject instanceof PatientTarget) || !sides.subject.hasBeenAway) return []
    this.harmless = undefined
    return harmless?.survived === sides.subject.survived ? [harmless] : []
  }

  private async found(
    lost: LostConnection,
    from: CaseId,
    settings: TrialSettings,
  ): Promise<readonly WaitingDifference[]> {
    const { trial } = await foundLoss(lost, this.sides, { settings, oracles: this.oracles })
    if (hasCrashed(trial.evidence.reference)) return []
    const { all } = differencesIn(trial, this.sides.profile, this.known)
    return all.map((difference) => ({ difference, others: all, trial, from }))
  }
}

/** A statement of goldeneye's own has no timestamps, so the step before it gives the time. */
function completedNsOf(waiting: WaitingDifference): bigint {
  const { evidence, mismatch } = waiting.difference
  const stepIndex = (mismatch.stepIndex ?? -1) - Number(isOwnStatement(waiting))
  return evidence.subject.records[stepIndex]?.completedNs ?? 0n
}

export function isOwnStatement({ difference: { evidence, mismatch } }: WaitingDifference): boolean {
  return evidence.plan.steps[mismatch.stepIndex ?? -1]?.session === OWN_SESSION
}

/** Whether the subject stays reachable when it loses a connection. */
function areSurvived({ survived, hasBeenAway }: PatientTarget): boolean {
  return survived >= SURVIVED_ENOUGH && !hasBeenAway
}
