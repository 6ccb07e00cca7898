import { causeOf } from '../model/diagnoses.js'
import { gravityOf } from '../model/gravity.js'
import type { CaseId, Plan } from '../model/plan.js'
import { elsewhereText } from '../report/findings.js'
import { type Sides, type Trial, tryPlan } from '../trial/trial.js'
import { untilReached } from '../trial/until-reached.js'
import type { KnownDifferences } from './accepted/known-differences.js'
import type { KnownCase } from './accepted/load.js'
import { triedOnBaseline } from './attribution/baseline.js'
import { imitatedFault } from './attribution/diagnosis.js'
import type { Causes } from './causes.js'
import type { CaseDifference } from './differences.js'
import { WriteKind } from './identity/write-kind.js'
import type { MismatchTrial } from './investigate/candidates.js'
import { type Finding, keyOfFinding } from './investigate/finding.js'
import {
  type Investigation,
  type InvestigationResult,
  investigate,
  repeating,
  withShortTimeout,
} from './investigate/investigate.js'
import { oneAfterAnother } from './investigate/one-after-another.js'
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
import { mayFollowWrite } from './looks.js'
import type { WaitingDifference } from './queue.js'
import { isSureAtOnce } from './unanswered.js'

/**
 * So many times the usual budget is there to make a case smaller that may show an accepted difference: it is recognised only by
 * its smallest statement, and a slow machine must not turn it into a new finding.
 */
const PATIENCE_FOR_KNOWN = 5

/** The id of a finding, or the known difference that accepts it. */
export type Cause = string | KnownCase

/** Writes that leave wrong rows, which later statements only show. */
export interface WrongWrite {
  readonly cause: Cause
  readonly kind: WriteKind
}

/** The run for which a difference is looked into. */
export interface InvestigatorPlace {
  readonly sides: Sides
  readonly known: KnownDifferences
  readonly causes: Causes
  /** The investigator adds those that it finds. */
  readonly writes: WrongWrite[]
  /** The questions that were asked, each with its cause; undefined where the answers were right. */
  readonly stale: Map<Staleness, Cause | undefined>
  /** The case that a finding names as its origin. */
  readonly origin: CaseId | undefined
  /** Takes a further trial of the case, with whatever it shows. */
  readonly consider: (trial: Trial) => Promise<unknown>
  /** Whether all that a further trial shows is accepted or explained. */
  readonly recognises: (trial: Trial) => boolean
  /** Counts the difference with its cause. */
  readonly again: (cause: Cause) => void
  /** Counts the wrong rows of a trial, from a step on, with the cause that has left them. */
  readonly follows: (cause: Cause, trial: Trial, fromStep: number) => void
  /** Reports the difference as it was seen, beside its cause. */
  readonly tell: (cause: string, told: Finding) => void
  /** Takes the result. Gives the id of its cause, where it is a finding that may explain others. */
  readonly conclude: (result: InvestigationResult) => string | undefined
}

/** Looks into one difference, and runs as little as the causes that are known allow. */
export class Investigator {
  private readonly investigation: Investigation

  constructor(
    private readonly waiting: WaitingDifference,
    private readonly place: InvestigatorPlace,
    investigation: Investigation,
  ) {
    const isBriefIfFlaky = place.causes.fleeting(waiting.difference.key) !== undefined
    const isExplained = (one: CaseDifference) =>
      (place.known.find(one.key) ?? place.causes.explaining(one)) !== undefined
    const all = repeating({ ...investigation, isBriefIfFlaky, isExplained }, waiting.trial)
    this.investigation = withShortTimeout(this.found, all)
  }

  async run(): Promise<void> {
    const { place, found, investigation } = this
    const diagnosed = await this.reached(() => this.diagnosedCause())
    if (diagnosed) return place.again(diagnosed)
    for (const one of STALENESSES) if (await this.reached(() => this.isStale(one))) return
    const inTurn = () => this.reached(() => oneAfterAnother(found, place.sides, investigation))
    const apart = await inTurn()
    if (apart && place.recognises(apart.trial)) return
    if (await this.followsFrom(place.writes, apart ?? found)) return
    // The replay replaces the concurrent run only if it shows the same mismatch twice.
    if (apart && placeOf(apart) === placeOf(await inTurn()))
      return void (await place.consider(apart.trial))
    const result = await this.reached(() => this.investigated())
    const cause = place.conclude(result)
    if (cause !== undefined && result.kind === 'finding') await this.lookBehind(result, cause)
  }

  private get found() {
    const { difference, trial } = this.waiting
    return { trial, oracle: difference.oracle, mismatch: difference.mismatch }
  }

  /** A known cause with whose fault the reference gives the same wrong answer. Then the case need not be reduced. */
  private async diagnosedCause(): Promise<Cause | undefined> {
    const { causes, known, sides } = this.place
    const { evidence, mismatch, oracle } = this.waiting.difference
    const isAny = causes.hasDiagnosis || known.hasDiagnosis
    if (!isAny || isSureAtOnce(mismatch) || evidence.concurrent || oracle.judgesSubjectAlone)
      return undefined
    const found = upToMismatch({ trial: { evidence, verdicts: [] }, oracle, mismatch }, sides)
    // The status shows whether a BEGIN had an effect, so it must not be masked.
    const { subject, ...rest } = found.trial.evidence
    const asRun = this.waiting.trial.evidence.subject.records
    const records = subject.records.map((one, at) => ({ ...one, status: asRun[at]?.status }))
    const trial = { evidence: { ...rest, subject: { ...subject, records } }, verdicts: [] }
    const diagnosed = (one: string) => known.diagnosed(one) ?? causes.diagnosed(one)
    const isKnown = (one: string) => diagnosed(one) !== undefined
    const diagnosis = await imitatedFault({ ...found, trial }, sides, this.investigation, isKnown)
    return diagnosis && diagnosed(diagnosis)
  }

  private async investigated(): Promise<InvestigationResult> {
    const { sides, known, origin } = this.place
    const { investigation } = this
    const alone = await isolated(this.waiting, { sides, known, investigation })
    const { oracles } = alone
    const mayBeKnown = known.mayBecomeKnown(this.waiting.difference.key)
    const reduceBudgetMs = investigation.reduceBudgetMs * PATIENCE_FOR_KNOWN
    const patient = mayBeKnown && { reduceBudgetMs, isBriefIfFlaky: false }
    const how = { ...investigation, oracles, ...patient }
    const found = await investigate(alone, origin, sides, how)
    if (found.kind !== 'finding') return found
    const isKnown = mayBeKnown && known.ofFinding(found, keyOfFinding(found, sides))
    if (isKnown) return found
    const search = { sides, investigation }
    const finding = await withWrite(await orWrongCheck(found, sides, how), search)
    return triedOnBaseline(finding, oracles, how)
  }

  /**
   * Counts the difference with a known cause that leaves wrong rows, if such a write of its case does so. The case then runs
   * without those writes, so that another fault in it still shows.
   */
  private async followsFrom(
    writes: readonly WrongWrite[],
    inTurn: MismatchTrial,
  ): Promise<boolean> {
    const { place, waiting, investigation } = this
    const { sides } = place
    const { plan, concurrent } = inTurn.trial.evidence
    if (!mayFollowWrite(waiting.difference.key) || concurrent) return false
    const write = await this.reached(() => this.wrongOf(writes, inTurn))
    if (!write) return false
    const { cause, kind, stepIndex } = write
    const { evidence } = waiting.trial
    // A lost or doubled commit of concurrent clients is still reported, under this cause and without another run.
    const isGrave = evidence.concurrent && gravityOf(waiting.difference.key.kind) === 0
    if (isGrave && typeof cause === 'string') {
      const brief = { ...investigation, isBriefIfFlaky: true }
      const told = await investigate(this.found, place.origin, sides, brief)
      if (told.kind === 'finding') place.tell(cause, told)
    }
    place.follows(cause, waiting.trial, evidence.concurrent ? 0 : stepIndex)
    await place.consider(await this.tried(kind.leftOutOf(plan)))
    return true
  }

  /**
   * Counts the difference with a fault that its small question shows, if the workaround removes it. The question is what is
   * reported. Another fault in the case still shows in the run with the workaround.
   */
  private async isStale(staleness: Staleness): Promise<boolean> {
    const { place, waiting, investigation } = this
    const { difference, trial } = waiting
    const isAnswered = gravityOf(difference.key.kind) !== gravityOf('crash')
    if (trial.evidence.concurrent || !isAnswered || !staleness.mayCause(difference, place.sides))
      return false
    const where = { ...place, investigation }
    const asked = place.stale.has(staleness) ? undefined : await staleAnswer(staleness, where)
    if (!asked && !place.stale.get(staleness)) {
      place.stale.set(staleness, undefined)
      return false
    }
    const without = await workedAround(staleness, waiting, where)
    if (!without) return false
    if (asked && (await this.isAcceptedAsItIs())) return true
    if (asked) place.stale.set(staleness, await this.reported(staleness, { ...waiting, ...asked }))
    const cause = place.stale.get(staleness)
    if (!cause) return false
    place.follows(cause, trial, difference.mismatch.stepIndex ?? Infinity)
    await place.consider(without)
    return true
  }

  /** Earlier versions have accepted a stale answer by its smallest statement, or by the write before it. */
  private async isAcceptedAsItIs(): Promise<boolean> {
    const { known, sides, writes, conclude } = this.place
    const accepted = writes.filter(({ cause }) => typeof cause !== 'string')
    if (await this.followsFrom(accepted, this.found)) return true
    const own = known.mayBecomeKnown(this.waiting.difference.key) && (await this.investigated())
    if (own === false || own.kind !== 'finding' || !known.ofFinding(own, keyOfFinding(own, sides)))
      return false
    conclude(own)
    return true
  }

  private async reported(staleness: Staleness, asked: WaitingDifference) {
    const { place, investigation } = this
    const alone = await isolated(asked, { ...place, investigation })
    const how = { ...investigation, oracles: alone.oracles, isBriefIfFlaky: false }
    const found = await investigate(alone, place.origin, place.sides, how)
    if (found.kind !== 'finding') return undefined
    const finding = asStale(staleness, found, this.waiting.trial.evidence.plan)
    const id = place.conclude(await triedOnBaseline(finding, alone.oracles, how))
    return id ?? place.known.ofFinding(finding, keyOfFinding(finding, place.sides))
  }

  private async wrongOf(writes: readonly WrongWrite[], inTurn: MismatchTrial) {
    const search = { sides: this.place.sides, investigation: this.investigation }
    for (const { cause, kind } of writes) {
      const stepIndex = await wrongWriteOf(kind, inTurn, search)
      // Once an accepted fault is mended, it must not stand for a new one of such writes.
      const isThere = () => typeof cause === 'string' || isStillWrong(kind, search)
      if (stepIndex !== undefined && (await isThere())) return { cause, kind, stepIndex }
    }
    return undefined
  }

  /** Every query that reads what a wrong write has left differs. So the write is remembered, and the case runs without it. */
  private async lookBehind(finding: Finding, cause: string): Promise<void> {
    const { place } = this
    const { write, reduction, attribution } = finding
    if (!write) return
    const isMinimal = reduction?.minimal === true
    const kind = new WriteKind(finding.case.plan, write.stepIndex, isMinimal)
    // A diagnosis says more than a plain write, which must not stand for other writes that are lost.
    if (causeOf(attribution?.diagnosis) && !kind.isTelling) return
    // What a baseline shows as well must not explain what a change has broken in other cases.
    if (!elsewhereText({ ...attribution })) place.writes.push({ cause, kind })
    // The answers of a smallest case are equal for many faults, so they are logged only where `known add` cannot name the write.
    if (!isMinimal || !kind.isTelling)
      place.follows(cause, await this.tried(finding.case.plan), write.stepIndex)
    await this.followsFrom([{ cause, kind }], this.found)
  }

  private tried(plan: Plan): Promise<Trial> {
    const { oracles, settings } = this.investigation
    return tryPlan(plan, this.place.sides, oracles, settings)
  }

  private reached<T>(act: () => Promise<T>): Promise<T> {
    return untilReached(this.place.sides, this.investigation.signal, act)
  }
}

function placeOf(shown: MismatchTrial | undefined): string {
  const { mismatch, stepIndex } = shown?.mismatch ?? {}
  return JSON.stringify([mismatch, stepIndex])
}
