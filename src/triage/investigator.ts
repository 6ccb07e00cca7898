import type { CaseId, Plan } from '../core/plan.js'
import { isDataMismatch, severityRank } from '../core/severity.js'
import { ignoreLossOrInterrupt } from '../execute/both-sides/cut-short.js'
import { type Trial, tryPlan } from '../execute/both-sides/trial.js'
import type { Sides } from '../execute/both-sides/trial-settings.js'
import { retryAfterTargetLoss } from '../execute/both-sides/until-reached.js'
import type { KnownDifferences } from './accepted/known-differences.js'
import type { KnownCase } from './accepted/load.js'
import { tryOnBaseline } from './attribution/baseline.js'
import { findSimulatedBug } from './attribution/diagnosis.js'
import type { CaseDifference } from './case-difference.js'
import { listCaseDifferences } from './differences.js'
import { removeDivergedObject } from './diverged-objects.js'
import { WriteKind } from './identity/write-kind.js'
import { buildFindingDifferenceKey, type Finding } from './investigate/finding.js'
import {
  enableReferenceRerunsIfUsed,
  investigateMismatch,
  shortenRerunTimeout,
} from './investigate/investigate.js'
import type { Investigation, InvestigationResult } from './investigate/investigation.js'
import { type Replay, replayInterleaved, replaySerially } from './investigate/lockstep.js'
import { buildLiteralsPlan, buildSymptomSignature } from './investigate/repro-templates.js'
import {
  labelAsStale,
  probeStaleResult,
  STALE_RESULT_BUGS,
  type StaleResultBug,
  tryWorkaround,
} from './investigate/stale-answers.js'
import { truncateAtMismatch } from './investigate/up-to-mismatch.js'
import { blameCheckQueryIfWrong } from './investigate/wrong-check.js'
import { attachWrongWrite, findWrongWriteOfKind, isStillWrong } from './investigate/wrong-write.js'
import { isolateDifference } from './isolate.js'
import type { WaitingDifference } from './queue.js'
import { mayFollowWrite } from './symptoms.js'
import { isConclusiveWithoutRerun } from './unanswered.js'

/**
 * Reduction budget multiplier for cases that may match a known difference. They match only once
 * fully reduced, and a slow machine must not turn one into a new finding.
 */
const KNOWN_BUDGET_FACTOR = 5

/** What explains a mismatch: the id of a finding, or a known difference. */
export type Cause = string | KnownCase

/** What an investigator needs from the run. */
export interface InvestigatorContext {
  readonly sides: Sides
  readonly known: KnownDifferences
  /**
   * The stale-result probes that have run, each with its finding or known difference. Undefined if
   * the probe passed.
   */
  readonly stale: Map<StaleResultBug, Cause | undefined>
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
    private readonly context: InvestigatorContext,
    investigation: Investigation,
  ) {
    const isExplained = (one: CaseDifference) =>
      (context.known.find(one.key) ?? context.explaining(one)) !== undefined
    const all = enableReferenceRerunsIfUsed({ ...investigation, isExplained }, waiting.trial)
    this.investigation = shortenRerunTimeout(this.found, all)
  }

  async run(): Promise<Cause | undefined> {
    const { context: place, found } = this
    if (this.waiting.difference.regressionGroup !== undefined) {
      const how = { ...this.investigation, oracles: [found.oracle] }
      return place.conclude(await investigateMismatch(found, place.origin, place.sides, how))
    }
    if (found.trial.evidence.concurrent) return this.triageConcurrent()
    const known =
      (await this.retryUntilReachable(() => this.findKnownLiteral())) ??
      (await this.retryUntilReachable(() => this.findKnownDiagnosis()))
    if (known) {
      place.again(known)
      return known
    }
    for (const one of STALE_RESULT_BUGS) {
      const stale = await this.retryUntilReachable(() => this.findStaleCause(one))
      if (stale) return stale
    }
    return (await this.findKnownWrite()) ?? this.investigateAndRecord()
  }

  private async investigateAndRecord(): Promise<Cause | undefined> {
    const result = await this.retryUntilReachable(() => this.reduceAndAttribute())
    const cause = this.context.conclude(result)
    if (typeof cause === 'string' && result.kind === 'finding')
      await ignoreLossOrInterrupt(() => this.rerunWithoutWrite(result))
    await ignoreLossOrInterrupt(() => this.rerunWithoutDivergedObject())
    return cause
  }

  /** A finding names one object on which the nodes differ. Even if it is known, it must not hide the others. */
  private async rerunWithoutDivergedObject(): Promise<void> {
    const { difference } = this.waiting
    const rest = removeDivergedObject(difference)
    // The other objects have outlasted the full lag already.
    if (rest)
      await this.context.consider(
        await tryPlan(rest, this.context.sides, [difference.oracle], this.investigation.settings),
      )
  }

  /** The wrong rows of a write may mask a second bug, so the case runs again without such writes. */
  private async rerunWithoutWrite({ write, reduction, case: reduced }: Finding): Promise<void> {
    if (!write) return
    const kind = new WriteKind(reduced.plan, write.stepIndex, reduction?.minimal === true)
    await this.context.consider(
      await this.runPlan(kind.leftOutOf(this.waiting.trial.evidence.plan)),
    )
  }

  /** Concurrent clients cannot be reduced, but a serial replay of their statements can. Its mismatches join the queue. */
  private async triageConcurrent(): Promise<Cause | undefined> {
    const { context: place, found } = this
    const kind = found.mismatch.mismatch
    const serial = await this.tryReplay(replaySerially)
    const cause = serial && (place.explaining(serial) ?? (await place.lookInto(serial)))
    const isReduced = serial?.key.kind === kind
    if (cause && (isReduced || typeof cause !== 'string')) {
      place.again(cause)
      return cause
    }
    const own = await this.investigateAndRecord()
    if (!serial && isDataMismatch(kind) && typeof own === 'string')
      await this.tryReplay(replayInterleaved)
    return own
  }

  /**
   * Runs a replay and queues its differences, provided that its mismatch has a known cause or
   * reproduces twice.
   */
  private async tryReplay(order: typeof replayInterleaved): Promise<CaseDifference | undefined> {
    const { context: place, found, investigation } = this
    const replay = () => this.retryUntilReachable(() => order(found, { ...place, investigation }))
    const first = await replay()
    if (!first) return undefined
    if (
      !place.explaining(first.difference) &&
      buildKindAndStepKey(first) !== buildKindAndStepKey(await replay())
    )
      return undefined
    await place.consider(first.trial)
    return first.difference
  }

  private findKnownForFinding(finding: Finding): KnownCase | undefined {
    return this.context.known.ofFinding(
      finding,
      buildFindingDifferenceKey(finding, this.context.sides),
    )
  }

  private get found() {
    const { difference, trial } = this.waiting
    return { trial, oracle: difference.oracle, mismatch: difference.mismatch }
  }

  /** Selects the wrong value as a literal, and returns the known difference that covers that query. */
  private async findKnownLiteral(): Promise<KnownCase | undefined> {
    const { known, sides } = this.context
    const { found } = this
    if (found.mismatch.mismatch !== 'value' || known.isEmpty) return undefined
    const literals = buildLiteralsPlan(found, sides.profile)
    if (literals.steps.length === 0) return undefined
    const trial = await this.runPlan(literals)
    const wanted = buildSymptomSignature(found, sides.profile)
    const same = listCaseDifferences(trial, sides.profile, known).all.find(
      (one) => buildSymptomSignature({ ...one, trial }, sides.profile) === wanted,
    )
    if (same?.known) known.learn(this.waiting.difference.key, same.known)
    return same?.known
  }

  /** Returns the known difference with `cause=` whose bug makes the reference give the same wrong result. */
  private async findKnownDiagnosis(): Promise<KnownCase | undefined> {
    const { known, sides } = this.context
    const { evidence, mismatch, oracle } = this.waiting.difference
    if (!known.hasDiagnosis || isConclusiveWithoutRerun(mismatch) || oracle.judgesSubjectAlone)
      return undefined
    const found = truncateAtMismatch({ trial: { evidence, verdicts: [] }, oracle, mismatch }, sides)
    const isKnown = (one: string) => known.diagnosed(one) !== undefined
    const diagnosis = await findSimulatedBug(found, sides, this.investigation, isKnown)
    return diagnosis === undefined ? undefined : known.diagnosed(diagnosis)
  }

  private async reduceAndAttribute(): Promise<InvestigationResult> {
    const { sides, known, origin } = this.context
    const { investigation } = this
    const alone = await isolateDifference(this.waiting, { sides, known, investigation })
    const { oracles } = alone
    const mayBeKnown = known.mayBecomeKnown(this.waiting.difference.key)
    const reduceBudgetMs = investigation.reduceBudgetMs * KNOWN_BUDGET_FACTOR
    const largerBudget = mayBeKnown && { reduceBudgetMs }
    const how = { ...investigation, oracles, ...largerBudget }
    const found = await investigateMismatch(alone, origin, sides, how)
    if (found.kind !== 'finding' || (mayBeKnown && this.findKnownForFinding(found))) return found
    const search = { sides, investigation }
    const finding = await attachWrongWrite(await blameCheckQueryIfWrong(found, sides, how), search)
    return tryOnBaseline(finding, how)
  }

  /**
   * Returns the known difference with `after=` whose write left wrong rows in this case. The case
   * is then rerun without those writes, to reveal any other bug in it.
   */
  private async findKnownWrite(): Promise<KnownCase | undefined> {
    const { difference, trial } = this.waiting
    if (!mayFollowWrite(difference.key)) return undefined
    const write = await this.retryUntilReachable(() => this.findWrongWrite())
    if (!write) return undefined
    this.context.follows(write.cause, trial, write.stepIndex)
    await this.context.consider(await this.runPlan(write.kind.leftOutOf(trial.evidence.plan)))
    return write.cause
  }

  /**
   * Attributes the difference to a stale-result bug if the probe detects that bug and its
   * workaround removes the difference. The finding reports the probe. Any other bug in the case
   * still shows in the run with the workaround.
   */
  private async findStaleCause(staleness: StaleResultBug): Promise<Cause | undefined> {
    const { context: place, waiting, investigation } = this
    const { difference, trial } = waiting
    const isAnswered = severityRank(difference.key.kind) !== severityRank('crash')
    if (!isAnswered || !staleness.mayCause(difference, place.sides)) return undefined
    const where = { ...place, investigation }
    const asked = place.stale.has(staleness) ? undefined : await probeStaleResult(staleness, where)
    if (!asked && !place.stale.get(staleness)) {
      place.stale.set(staleness, undefined)
      return undefined
    }
    const without = await tryWorkaround(staleness, waiting, where)
    if (!without) return undefined
    const accepted = asked && (await this.matchLegacyKnown())
    if (accepted) return accepted
    if (asked)
      place.stale.set(staleness, await this.reportProbe(staleness, { ...waiting, ...asked }))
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
  private async matchLegacyKnown(): Promise<Cause | undefined> {
    const { known, conclude } = this.context
    const write = await this.findKnownWrite()
    if (write || !known.mayBecomeKnown(this.waiting.difference.key)) return write
    const own = await this.reduceAndAttribute()
    return own.kind === 'finding' && this.findKnownForFinding(own) ? conclude(own) : undefined
  }

  private async reportProbe(staleness: StaleResultBug, asked: WaitingDifference) {
    const { context: place, investigation } = this
    const alone = await isolateDifference(asked, { ...place, investigation })
    const how = { ...investigation, oracles: alone.oracles }
    const found = await investigateMismatch(alone, place.origin, place.sides, how)
    if (found.kind !== 'finding') return undefined
    const finding = labelAsStale(staleness, found, this.waiting.trial.evidence.plan)
    return place.conclude(await tryOnBaseline(finding, how))
  }

  private async findWrongWrite() {
    const search = { sides: this.context.sides, investigation: this.investigation }
    for (const [cause, kind] of this.context.known.writes) {
      const stepIndex = await findWrongWriteOfKind(kind, this.found, search)
      // Once the known bug is fixed, it must not hide a new bug in the same kind of write.
      if (stepIndex !== undefined && (await isStillWrong(kind, search)))
        return { cause, kind, stepIndex }
    }
    return undefined
  }

  private runPlan(plan: Plan): Promise<Trial> {
    const { oracles, settings } = this.investigation
    return tryPlan(plan, this.context.sides, oracles, settings)
  }

  private retryUntilReachable<T>(act: () => Promise<T>): Promise<T> {
    return retryAfterTargetLoss(this.context.sides, this.investigation.signal, act)
  }
}

function buildKindAndStepKey(shown: Replay | undefined): string {
  const { mismatch, stepIndex } = shown?.difference.mismatch ?? {}
  return JSON.stringify([mismatch, stepIndex])
}
