import { gravityOf, isOfRows } from '../model/gravity.js'
import type { CaseId, Plan } from '../model/plan.js'
import { unlessCutShort } from '../trial/cut-short.js'
import { type Sides, type Trial, tryPlan } from '../trial/trial.js'
import { untilReached } from '../trial/until-reached.js'
import type { KnownDifferences } from './accepted/known-differences.js'
import type { KnownCase } from './accepted/load.js'
import { triedOnBaseline } from './attribution/baseline.js'
import { imitatedFault } from './attribution/diagnosis.js'
import { type CaseDifference, differencesIn } from './differences.js'
import { WriteKind } from './identity/write-kind.js'
import { type Finding, keyOfFinding } from './investigate/finding.js'
import {
  type Investigation,
  type InvestigationResult,
  investigate,
  repeating,
  withShortTimeout,
} from './investigate/investigate.js'
import { interleaved, oneAfterAnother, type Replay } from './investigate/lockstep.js'
import { literalsOf, wayOf } from './investigate/repro-templates.js'
import {
  asStale,
  STALENESSES,
  type Staleness,
  staleAnswer,
  workedAround,
} from './investigate/stale-answers.js'
import { upToMismatch } from './investigate/up-to-mismatch.js'
import { orWrongCheck } from './investigate/wrong-check.js'
import { isStillWrong, withWrite, wrongWriteOf } from './investigate/wrong-write.js'
import { isolated } from './isolate.js'
import type { WaitingDifference } from './queue.js'
import { mayFollowWrite } from './symptoms.js'
import { isSureAtOnce } from './unanswered.js'

/**
 * Reduction budget multiplier for cases that may match a known difference. They match only once
 * fully reduced, and a slow machine must not turn one into a new finding.
 */
const PATIENCE_FOR_KNOWN = 5

/** What explains a mismatch: the id of a finding, or a known difference. */
export type Cause = string | KnownCase

/** What an investigator needs from the run. */
export interface InvestigatorPlace {
  readonly sides: Sides
  readonly known: KnownDifferences
  /**
   * The stale-result probes that have run, each with its finding or known difference. Undefined if
   * the probe passed.
   */
  readonly stale: Map<Staleness, Cause | undefined>
  /** The case that the finding records as its origin. */
  readonly origin: CaseId | undefined
  /** Queues the differences of a rerun. */
  readonly consider: (trial: Trial) => Promise<unknown>
  /** Returns the cause of a difference if it is known without a rerun. */
  readonly explaining: (difference: CaseDifference) => Cause | undefined
  /** Triages a difference from a rerun immediately, ahead of the queue. */
  readonly lookInto: (difference: CaseDifference) => Promise<Cause | undefined>
  /** Logs the difference as an occurrence of a finding or known difference. */
  readonly again: (cause: Cause) => void
  /** Logs a trial's wrong rows from `fromStep` onward under the known difference that caused them. */
  readonly follows: (known: KnownCase, trial: Trial, fromStep: number) => void
  /**
   * Records the result. Returns its cause if it is a known difference or a finding that may explain
   * other mismatches.
   */
  readonly conclude: (result: InvestigationResult) => Cause | undefined
}

/** Triages one mismatch: checks whether a known difference covers it, then confirms, reduces and attributes it. */
export class Investigator {
  private readonly investigation: Investigation

  constructor(
    private readonly waiting: WaitingDifference,
    private readonly place: InvestigatorPlace,
    investigation: Investigation,
  ) {
    const isExplained = (one: CaseDifference) =>
      (place.known.find(one.key) ?? place.explaining(one)) !== undefined
    const all = repeating({ ...investigation, isExplained }, waiting.trial)
    this.investigation = withShortTimeout(this.found, all)
  }

  async run(): Promise<Cause | undefined> {
    const { place, found } = this
    if (found.trial.evidence.concurrent) return this.ofClients()
    const known =
      (await this.reached(() => this.findKnownLiteral())) ??
      (await this.reached(() => this.findKnownDiagnosis()))
    if (known) {
      place.again(known)
      return known
    }
    for (const one of STALENESSES) {
      const stale = await this.reached(() => this.staleCause(one))
      if (stale) return stale
    }
    return (await this.findKnownWrite()) ?? this.concluded()
  }

  private async concluded(): Promise<Cause | undefined> {
    const result = await this.reached(() => this.investigated())
    const cause = this.place.conclude(result)
    if (typeof cause === 'string' && result.kind === 'finding')
      await unlessCutShort(() => this.rerunWithoutWrite(result))
    return cause
  }

  /** The wrong rows of a write may mask a second bug, so the case runs again without such writes. */
  private async rerunWithoutWrite({ write, reduction, case: reduced }: Finding): Promise<void> {
    if (!write) return
    const kind = new WriteKind(reduced.plan, write.stepIndex, reduction?.minimal === true)
    await this.place.consider(await this.tried(kind.leftOutOf(this.waiting.trial.evidence.plan)))
  }

  /** Concurrent clients cannot be reduced, but a serial replay of their statements can. Its mismatches join the queue. */
  private async ofClients(): Promise<Cause | undefined> {
    const { place, found } = this
    const kind = found.mismatch.mismatch
    const serial = await this.shownBy(oneAfterAnother)
    const cause = serial && (place.explaining(serial) ?? (await place.lookInto(serial)))
    const isReduced = serial?.key.kind === kind
    if (cause && (isReduced || typeof cause !== 'string')) {
      place.again(cause)
      return cause
    }
    const own = await this.concluded()
    if (!serial && isOfRows(kind) && typeof own === 'string') await this.shownBy(interleaved)
    return own
  }

  /**
   * Runs a replay and queues its differences, provided that its mismatch has a known cause or
   * reproduces twice.
   */
  private async shownBy(order: typeof interleaved): Promise<CaseDifference | undefined> {
    const { place, found, investigation } = this
    const replay = () => this.reached(() => order(found, { ...place, investigation }))
    const first = await replay()
    if (!first) return undefined
    if (!place.explaining(first.difference) && kindAndStep(first) !== kindAndStep(await replay()))
      return undefined
    await place.consider(first.trial)
    return first.difference
  }

  private accepting(finding: Finding): KnownCase | undefined {
    return this.place.known.ofFinding(finding, keyOfFinding(finding, this.place.sides))
  }

  private get found() {
    const { difference, trial } = this.waiting
    return { trial, oracle: difference.oracle, mismatch: difference.mismatch }
  }

  /** Selects the wrong value as a literal, and returns the known difference that covers that query. */
  private async findKnownLiteral(): Promise<KnownCase | undefined> {
    const { known, sides } = this.place
    const { found } = this
    if (found.mismatch.mismatch !== 'value' || known.isEmpty) return undefined
    const literals = literalsOf(found, sides.profile)
    if (literals.steps.length === 0) return undefined
    const trial = await this.tried(literals)
    const wanted = wayOf(found, sides.profile)
    const same = differencesIn(trial, sides.profile, known).all.find(
      (one) => wayOf({ ...one, trial }, sides.profile) === wanted,
    )
    if (same?.known) known.learn(this.waiting.difference.key, same.known)
    return same?.known
  }

  /** Returns the known difference with `cause=` whose bug makes the reference give the same wrong result. */
  private async findKnownDiagnosis(): Promise<KnownCase | undefined> {
    const { known, sides } = this.place
    const { evidence, mismatch, oracle } = this.waiting.difference
    if (!known.hasDiagnosis || isSureAtOnce(mismatch) || oracle.judgesSubjectAlone) return undefined
    const found = upToMismatch({ trial: { evidence, verdicts: [] }, oracle, mismatch }, sides)
    // The status shows whether a BEGIN had an effect, so it must not be masked.
    const { subject, ...rest } = found.trial.evidence
    const asRun = this.waiting.trial.evidence.subject.records
    const records = subject.records.map((one, at) => ({ ...one, status: asRun[at]?.status }))
    const trial = { evidence: { ...rest, subject: { ...subject, records } }, verdicts: [] }
    const isKnown = (one: string) => known.diagnosed(one) !== undefined
    const diagnosis = await imitatedFault({ ...found, trial }, sides, this.investigation, isKnown)
    return diagnosis === undefined ? undefined : known.diagnosed(diagnosis)
  }

  private async investigated(): Promise<InvestigationResult> {
    const { sides, known, origin } = this.place
    const { investigation } = this
    const alone = await isolated(this.waiting, { sides, known, investigation })
    const { oracles } = alone
    const mayBeKnown = known.mayBecomeKnown(this.waiting.difference.key)
    const reduceBudgetMs = investigation.reduceBudgetMs * PATIENCE_FOR_KNOWN
    const patient = mayBeKnown && { reduceBudgetMs }
    const how = { ...investigation, oracles, ...patient }
    const found = await investigate(alone, origin, sides, how)
    if (found.kind !== 'finding' || (mayBeKnown && this.accepting(found))) return found
    const search = { sides, investigation }
    const finding = await withWrite(await orWrongCheck(found, sides, how), search)
    return triedOnBaseline(finding, how)
  }

  /**
   * Returns the known difference with `after=` whose write left wrong rows in this case. The case
   * is then rerun without those writes, to reveal any other bug in it.
   */
  private async findKnownWrite(): Promise<KnownCase | undefined> {
    const { difference, trial } = this.waiting
    if (!mayFollowWrite(difference.key)) return undefined
    const write = await this.reached(() => this.findWrongWrite())
    if (!write) return undefined
    this.place.follows(write.cause, trial, write.stepIndex)
    await this.place.consider(await this.tried(write.kind.leftOutOf(trial.evidence.plan)))
    return write.cause
  }

  /**
   * Attributes the difference to a stale-result bug if the probe detects that bug and its
   * workaround removes the difference. The finding reports the probe. Any other bug in the case
   * still shows in the run with the workaround.
   */
  private async staleCause(staleness: Staleness): Promise<Cause | undefined> {
    const { place, waiting, investigation } = this
    const { difference, trial } = waiting
    const isAnswered = gravityOf(difference.key.kind) !== gravityOf('crash')
    if (!isAnswered || !staleness.mayCause(difference, place.sides)) return undefined
    const where = { ...place, investigation }
    const asked = place.stale.has(staleness) ? undefined : await staleAnswer(staleness, where)
    if (!asked && !place.stale.get(staleness)) {
      place.stale.set(staleness, undefined)
      return undefined
    }
    const without = await workedAround(staleness, waiting, where)
    if (!without) return undefined
    const accepted = asked && (await this.acceptedAsItIs())
    if (accepted) return accepted
    if (asked) place.stale.set(staleness, await this.reported(staleness, { ...waiting, ...asked }))
    const cause = place.stale.get(staleness)
    if (!cause) return undefined
    if (typeof cause === 'string') place.again(cause)
    else place.follows(cause, trial, difference.mismatch.stepIndex ?? Infinity)
    await place.consider(without)
    return cause
  }

  /**
   * Honors known differences from earlier versions, which matched a stale result by its reduced
   * statement or by the preceding write.
   */
  private async acceptedAsItIs(): Promise<Cause | undefined> {
    const { known, conclude } = this.place
    const write = await this.findKnownWrite()
    if (write || !known.mayBecomeKnown(this.waiting.difference.key)) return write
    const own = await this.investigated()
    return own.kind === 'finding' && this.accepting(own) ? conclude(own) : undefined
  }

  private async reported(staleness: Staleness, asked: WaitingDifference) {
    const { place, investigation } = this
    const alone = await isolated(asked, { ...place, investigation })
    const how = { ...investigation, oracles: alone.oracles }
    const found = await investigate(alone, place.origin, place.sides, how)
    if (found.kind !== 'finding') return undefined
    const finding = asStale(staleness, found, this.waiting.trial.evidence.plan)
    return place.conclude(await triedOnBaseline(finding, how))
  }

  private async findWrongWrite() {
    const search = { sides: this.place.sides, investigation: this.investigation }
    for (const [cause, kind] of this.place.known.writes) {
      const stepIndex = await wrongWriteOf(kind, this.found, search)
      // Once the known bug is fixed, it must not hide a new bug in the same kind of write.
      if (stepIndex !== undefined && (await isStillWrong(kind, search)))
        return { cause, kind, stepIndex }
    }
    return undefined
  }

  private tried(plan: Plan): Promise<Trial> {
    const { oracles, settings } = this.investigation
    return tryPlan(plan, this.place.sides, oracles, settings)
  }

  private reached<T>(act: () => Promise<T>): Promise<T> {
    return untilReached(this.place.sides, this.investigation.signal, act)
  }
}

function kindAndStep(shown: Replay | undefined): string {
  const { mismatch, stepIndex } = shown?.difference.mismatch ?? {}
  return JSON.stringify([mismatch, stepIndex])
}
