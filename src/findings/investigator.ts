import { causeOf } from '../model/diagnoses.js'
import { gravityOf, isOfRows } from '../model/gravity.js'
import type { CaseId, Plan } from '../model/plan.js'
import { elsewhereText } from '../report/findings.js'
import { unlessCutShort } from '../trial/cut-short.js'
import { type Sides, type Trial, tryPlan } from '../trial/trial.js'
import { untilReached } from '../trial/until-reached.js'
import type { KnownDifferences } from './accepted/known-differences.js'
import type { KnownCase } from './accepted/load.js'
import { triedOnBaseline } from './attribution/baseline.js'
import { imitatedFault } from './attribution/diagnosis.js'
import type { Causes } from './causes.js'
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
  /** The cause of a difference, if it is known without a run. */
  readonly explaining: (difference: CaseDifference) => Cause | undefined
  /** Whether a cause fails the run. */
  readonly counts: (cause: Cause) => boolean
  /** Looks into a difference of a further trial out of turn. */
  readonly lookInto: (difference: CaseDifference) => Promise<Cause | undefined>
  /** Counts the difference as a consequence of its cause. */
  readonly again: (cause: Cause) => void
  /** Counts the difference as another form of its cause, which explains that form from now on. */
  readonly asForm: (cause: Cause) => void
  /** Counts the wrong rows of a trial, from a step on, with the cause that has left them. */
  readonly follows: (cause: Cause, trial: Trial, fromStep: number) => void
  /** Reports the difference as it was seen, beside its cause. */
  readonly tell: (cause: string, told: Finding) => void
  /** Takes the result. Gives its cause, where it is accepted or a finding that may explain others. */
  readonly conclude: (result: InvestigationResult) => Cause | undefined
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

  async run(): Promise<Cause | undefined> {
    const { place, found } = this
    if (found.trial.evidence.concurrent) return this.ofClients()
    const ofLiteral = await this.reached(() => this.literalCause())
    if (ofLiteral) {
      place.asForm(ofLiteral)
      return ofLiteral
    }
    const diagnosed = await this.reached(() => this.diagnosedCause())
    if (diagnosed) {
      place.again(diagnosed)
      return diagnosed
    }
    for (const one of STALENESSES) {
      const stale = await this.reached(() => this.staleCause(one))
      if (stale) return stale
    }
    return (await this.followsFrom(place.writes)) ?? this.concluded()
  }

  private async concluded(): Promise<Cause | undefined> {
    const result = await this.reached(() => this.investigated())
    const cause = this.place.conclude(result)
    if (typeof cause === 'string' && result.kind === 'finding') await this.lookBehind(result, cause)
    return cause
  }

  /** Concurrent clients cannot be reduced, and a replay of their statements can. They are counted with the cause that it shows. */
  private async ofClients(): Promise<Cause | undefined> {
    const { place, found, investigation } = this
    const kind = found.mismatch.mismatch
    // An error or an outage says nothing that its replay does not.
    if (!isOfRows(kind)) return (await this.shownBy(oneAfterAnother)) ? undefined : this.concluded()
    const brief = { ...investigation, isBriefIfFlaky: true }
    const told = await investigate(found, place.origin, place.sides, brief)
    if (told.kind !== 'finding' || this.accepting(told)) return place.conclude(told)
    const cause = await unlessCutShort(async () => {
      const alone = await this.causeIn(oneAfterAnother)
      const { key } = this.waiting.difference
      const any =
        alone ??
        place.causes.behindClients(told.case.plan, key) ??
        (await this.causeIn(interleaved))
      // This cause is only likely. If it is accepted or in the baseline, what the clients have shown must still fail the run.
      return any && place.counts(any) ? any : alone
    })
    const isTold = typeof cause === 'string' && gravityOf(kind) === 0
    // Only the clients themselves show whether the baseline loses commits, too.
    if (!cause || (isTold && !place.counts(cause))) return this.concluded()
    if (isTold) place.tell(cause, told)
    else place.again(cause)
    return cause
  }

  private async causeIn(order: typeof interleaved): Promise<Cause | undefined> {
    const shown = await this.shownBy(order)
    return shown && (this.place.explaining(shown) ?? this.place.lookInto(shown))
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

  /** Selects the wrong value as a literal. If that differs in the same way and has a known cause, nothing is reduced. */
  private async literalCause(): Promise<Cause | undefined> {
    const { causes, known, sides, explaining } = this.place
    const { found } = this
    if (found.mismatch.mismatch !== 'value' || (causes.isEmpty && known.isEmpty)) return undefined
    const literals = literalsOf(found, sides.profile)
    if (literals.steps.length === 0) return undefined
    const trial = await this.tried(literals)
    const wanted = wayOf(found, sides.profile)
    const same = differencesIn(trial, sides.profile, known).all.find(
      (one) => wayOf({ ...one, trial }, sides.profile) === wanted,
    )
    return same && explaining(same)
  }

  /** A known cause with whose fault the reference gives the same wrong answer. Then the case need not be reduced. */
  private async diagnosedCause(): Promise<Cause | undefined> {
    const { causes, known, sides } = this.place
    const { evidence, mismatch, oracle } = this.waiting.difference
    const isAny = causes.hasDiagnosis || known.hasDiagnosis
    if (!isAny || isSureAtOnce(mismatch) || oracle.judgesSubjectAlone) return undefined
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
    if (found.kind !== 'finding' || (mayBeKnown && this.accepting(found))) return found
    const search = { sides, investigation }
    const finding = await withWrite(await orWrongCheck(found, sides, how), search)
    return triedOnBaseline(finding, how)
  }

  /**
   * Counts the difference with a known cause that leaves wrong rows, if such a write of its case does so. The case then runs
   * without those writes, so that another fault in it still shows.
   */
  private async followsFrom(writes: readonly WrongWrite[]): Promise<Cause | undefined> {
    const { difference, trial } = this.waiting
    if (!mayFollowWrite(difference.key)) return undefined
    const write = await this.reached(() => this.wrongOf(writes))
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
    place.follows(cause, trial, difference.mismatch.stepIndex ?? Infinity)
    await place.consider(without)
    return cause
  }

  /** Earlier versions have accepted a stale answer by its smallest statement, or by the write before it. */
  private async acceptedAsItIs(): Promise<Cause | undefined> {
    const { known, writes, conclude } = this.place
    const write = await this.followsFrom(writes.filter(({ cause }) => typeof cause !== 'string'))
    if (write || !known.mayBecomeKnown(this.waiting.difference.key)) return write
    const own = await this.investigated()
    return own.kind === 'finding' && this.accepting(own) ? conclude(own) : undefined
  }

  private async reported(staleness: Staleness, asked: WaitingDifference) {
    const { place, investigation } = this
    const alone = await isolated(asked, { ...place, investigation })
    const how = { ...investigation, oracles: alone.oracles, isBriefIfFlaky: false }
    const found = await investigate(alone, place.origin, place.sides, how)
    if (found.kind !== 'finding') return undefined
    const finding = asStale(staleness, found, this.waiting.trial.evidence.plan)
    return place.conclude(await triedOnBaseline(finding, how))
  }

  private async wrongOf(writes: readonly WrongWrite[]) {
    const search = { sides: this.place.sides, investigation: this.investigation }
    for (const { cause, kind } of writes) {
      const stepIndex = await wrongWriteOf(kind, this.found, search)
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
    await this.followsFrom([{ cause, kind }])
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
