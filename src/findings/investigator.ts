import { gravityOf, isOfRows } from '../model/gravity.js'
import type { CaseId, Plan } from '../model/plan.js'
import { elsewhereText } from '../report/findings.js'
import { mismatchOf, type Sides, type Trial, tryPlan } from '../trial/trial.js'
import { untilReached } from '../trial/until-reached.js'
import type { KnownDifferences } from './accepted/known-differences.js'
import { triedOnBaseline } from './attribution/baseline.js'
import type { Causes } from './causes.js'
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
import { orWrongCheck } from './investigate/wrong-check.js'
import {
  hasWrongData,
  WrongWrite,
  withoutShapeOf,
  wrongWriteIn,
} from './investigate/wrong-write.js'
import { isolated } from './isolate.js'
import { familyOf, OF_CONTENTS } from './looks.js'
import type { WaitingDifference } from './queue.js'

/**
 * So many times the usual budget is there to make a case smaller that may show an accepted difference: it is recognised only by
 * its smallest statement, and a slow machine must not turn it into a new finding.
 */
const PATIENCE_FOR_KNOWN = 5

/** The run for which a difference is looked into. */
export interface InvestigatorPlace {
  readonly sides: Sides
  readonly known: KnownDifferences
  readonly causes: Causes
  /** The causes that leave wrong data. The investigator adds those that it finds. */
  readonly writes: WrongWrite[]
  /** The case that a finding names as its origin. */
  readonly origin: CaseId | undefined
  /** Takes a further trial of the case, with whatever it shows. */
  readonly consider: (trial: Trial) => Promise<unknown>
  /** Whether all that a further trial shows is accepted or explained. */
  readonly recognises: (trial: Trial) => boolean
  /** Counts the wrong rows of a trial, from a step on, with the cause that has left wrong data there. */
  readonly follows: (cause: string, trial: Trial, fromStep: number) => void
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
    const isBriefIfFlaky = place.causes.hasFleeting(waiting.difference.key)
    const all = repeating({ ...investigation, isBriefIfFlaky }, waiting.trial)
    this.investigation = withShortTimeout(this.found, all)
  }

  async run(): Promise<void> {
    const { place, found, investigation } = this
    const inTurn = () => this.reached(() => oneAfterAnother(found, place.sides, investigation))
    const apart = await inTurn()
    if (apart && place.recognises(apart)) return
    const shown = apart && mismatchOf(apart)
    if (await this.followsFromWrite(shown ? { ...shown, trial: apart } : found)) return
    // The replay replaces the concurrent run only if it shows the same mismatch twice.
    if (apart && placeOf(apart) === placeOf(await inTurn()))
      return void (await place.consider(apart))
    const result = await this.reached(() => this.investigated())
    const cause = place.conclude(result)
    // A case of one step needs no data.
    if (cause !== undefined && result.kind === 'finding' && result.case.plan.steps.length > 1)
      await this.lookBehind(result, cause)
  }

  private get found() {
    const { difference, trial } = this.waiting
    return { trial, oracle: difference.oracle, mismatch: difference.mismatch }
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
    return triedOnBaseline(isKnown ? found : await orWrongCheck(found, sides, how), oracles, how)
  }

  /**
   * Counts the difference with a known cause that leaves wrong data, if its case has such writes and such data. The case then runs
   * without those writes, so that another fault in it still shows.
   */
  private async followsFromWrite(inTurn: MismatchTrial): Promise<boolean> {
    const { place, waiting, investigation } = this
    const { sides } = place
    const { plan, concurrent } = inTurn.trial.evidence
    const readsData = familyOf(waiting.difference.key) === OF_CONTENTS && plan.steps.length > 1
    const write = readsData && !concurrent && place.writes.find((one) => one.isBefore(inTurn))
    if (!write || !(await this.reached(() => hasWrongData(inTurn, sides, investigation))))
      return false
    // A lost or doubled commit of concurrent clients is still reported, under this cause and without another run.
    const isTold = waiting.trial.evidence.concurrent && gravityOf(waiting.difference.key.kind) === 0
    const brief = { ...investigation, isBriefIfFlaky: true }
    const told = isTold ? await investigate(this.found, place.origin, sides, brief) : undefined
    if (told?.kind === 'finding') place.tell(write.cause, told)
    place.follows(write.cause, waiting.trial, waiting.difference.mismatch.stepIndex ?? 0)
    await place.consider(await this.tried(write.leftOutOf(plan)))
    return true
  }

  /** Every query that reads what a wrong write has left differs. So the write is remembered, and the case runs without it. */
  private async lookBehind(finding: Finding, cause: string): Promise<void> {
    const { place, found, investigation } = this
    // In a flaky case the write is there by chance. What a baseline shows as well must not explain what a change has broken.
    const explains =
      finding.status === 'confirmed' &&
      isOfRows(finding.mismatch.mismatch) &&
      !elsewhereText({ ...finding.attribution })
    const needed = explains ? await wrongWriteIn(finding, place.sides, investigation) : undefined
    if (needed !== undefined) {
      place.writes.push(new WrongWrite(cause, finding, needed))
      place.follows(cause, await this.tried(finding.case.plan), needed)
    }
    const { stepIndex = 0 } = found.mismatch
    const write = stepIndex > 0 ? await wrongWriteIn(found, place.sides, investigation) : undefined
    // If the write is the statement with the mismatch, rest-of-case.ts runs the steps after it.
    if (write === undefined || write === stepIndex) return
    place.follows(cause, found.trial, write)
    await place.consider(await this.tried(withoutShapeOf(found.trial.evidence.plan, write)))
  }

  private tried(plan: Plan): Promise<Trial> {
    const { oracles, settings } = this.investigation
    return tryPlan(plan, this.place.sides, oracles, settings)
  }

  private reached<T>(act: () => Promise<T>): Promise<T> {
    return untilReached(this.place.sides, this.investigation.signal, act)
  }
}

function placeOf(trial: Trial | undefined): string {
  const { mismatch, stepIndex } = (trial && mismatchOf(trial)?.mismatch) ?? {}
  return JSON.stringify([mismatch, stepIndex])
}
