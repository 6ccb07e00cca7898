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
 * So many times the usual budget is there to make a case smaller that may show an accepted difference: it is recognised only by
 * its smallest statement, and a slow machine must not turn it into a new finding.
 */
const PATIENCE_FOR_KNOWN = 5

/** The id of a finding, or the known difference that accepts it. */
export type Cause = string | KnownCase

/** The run for which a difference is looked into. */
export interface InvestigatorPlace {
  readonly sides: Sides
  readonly known: KnownDifferences
  /** The questions that were asked, each with its cause; undefined where the answers were right. */
  readonly stale: Map<Staleness, Cause | undefined>
  /** The case that a finding names as its origin. */
  readonly origin: CaseId | undefined
  /** Takes a further trial of the case, with whatever it shows. */
  readonly consider: (trial: Trial) => Promise<unknown>
  /** The cause of a difference, if it is known without a run. */
  readonly explaining: (difference: CaseDifference) => Cause | undefined
  /** Looks into a difference of a further trial out of turn. */
  readonly lookInto: (difference: CaseDifference) => Promise<Cause | undefined>
  /** Logs the difference as an occurrence of a finding or known difference. */
  readonly again: (cause: Cause) => void
  /** Logs the wrong rows of a trial, from a step on, under the known difference that left them. */
  readonly follows: (known: KnownCase, trial: Trial, fromStep: number) => void
  /** Takes the result. Gives its cause, where it is accepted or a finding that may explain others. */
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

  /** A replay counts only if its difference has a known cause or shows twice. Then its differences are put into the queue. */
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
   * Returns the known difference with `after=` whose write has left wrong rows in this case. The case then runs
   * without those writes, so that another fault in it still shows.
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
   * Counts the difference with a fault that its small question shows, if the workaround removes it. The question is what is
   * reported. Another fault in the case still shows in the run with the workaround.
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

  /** Earlier versions have accepted a stale answer by its smallest statement, or by the write before it. */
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
      // Once an accepted fault is mended, it must not stand for a new one of such writes.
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
