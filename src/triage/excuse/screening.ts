import type { CaseId } from '../../core/plan.js'
import { ignoreLossOrInterrupt } from '../../execute/both-sides/cut-short.js'
import { findFirstMismatch, type Trial } from '../../execute/both-sides/trial.js'
import type { TrialSettings } from '../../execute/both-sides/trial-settings.js'
import { dropListeners } from '../../execute/both-sides/trial-settings.js'
import { retryAfterTargetLoss } from '../../execute/both-sides/until-reached.js'
import { isSmokeCheck } from '../../report/case-tables.js'
import { isAbsent } from '../../targets/absent.js'
import type { Conclusions } from '../conclusions.js'
import type { FindingsOptions, LearningSides } from '../findings-options.js'
import { type CaseDifference, markVerifiedWrite } from '../group/case-difference.js'
import { type CaseDifferences, listCaseDifferences } from '../group/differences.js'
import { isSystematicMismatch } from '../key/key.js'
import type { TriageClock } from '../triage-clock.js'
import { excuseDifference } from './excuses.js'
import { listInherited } from './inherited.js'
import { judgeDeterministicResults, type Repetition } from './reference-stability.js'
import type { UpstreamFindings } from './upstream.js'
import { findClientBugs, findOptimizerBug } from './variant-bugs.js'

interface TriageParts {
  readonly conclusions: Conclusions
  readonly upstream: UpstreamFindings
  readonly clock: TriageClock
  readonly settings: TrialSettings
}

interface Occasion {
  readonly from: CaseId
  /** The trial is a rerun by the investigator. */
  readonly isFurther: boolean
  /** The run fails anyway, so the reference's reruns can wait for triage's turn. */
  readonly defersReruns: boolean
}

interface ScreenedTrial extends CaseDifferences {
  readonly trial: Trial
  /** The differences that are not the DuckLake client's. */
  readonly own: readonly CaseDifference[]
  /** The first step whose result only lagged. */
  readonly lateFrom: number | undefined
}

/** Decides which differences of a trial may be the server's, before they wait for triage. */
export class Screening {
  constructor(
    private readonly sides: LearningSides,
    private readonly options: FindingsOptions,
    private readonly parts: TriageParts,
  ) {}

  /**
   * Finds the differences that neither the reference, the DuckLake client nor lag explains. Throws TargetLost and Interrupted.
   */
  async screen(asRun: Trial, { from, isFurther, defersReruns }: Occasion): Promise<ScreenedTrial> {
    const { conclusions, clock, settings } = this.parts
    // Smoke checks are written to be deterministic.
    const isSmoke = isSmokeCheck(from.workload)
    const isDeferred = (this.options.isTimed && isSmoke) || (defersReruns && !isFurther)
    let trial = asRun

    const askReference = async () => {
      if (!isDeferred) trial = await clock.charge(() => this.excludeNondeterministic(asRun, from))
      const { all: found, blockedAt } = this.differencesIn(trial)
      const all = isSmoke ? found.map(markVerifiedWrite) : found
      if (!isDeferred) await clock.charge(() => this.matchInherited(all))
      return { all, own: await clock.charge(() => this.withoutClientBugs(all, from)), blockedAt }
    }
    const { outlastTimeLimit } = this.options.settings
    const decidesVerdict = !isFurther && !defersReruns && findFirstMismatch(asRun)
    const found = await (decidesVerdict && outlastTimeLimit
      ? outlastTimeLimit(askReference, { isRequired: true })
      : askReference())
    const lateFrom = await clock.charge(() =>
      conclusions.reportLag(found.own, { trial, from }, settings),
    )
    return { ...found, trial, lateFrom }
  }

  /** At the end of a run, only the reference itself is asked, for as long as it is still open. */
  async screenAtEnd(trial: Trial, from: CaseId): Promise<Trial> {
    const { end, settings } = this.options
    const last = { settings: { ...settings, signal: end }, perturbed: async () => [] }
    return (
      (await ignoreLossOrInterrupt(() => this.excludeNondeterministic(trial, from, last))) ?? trial
    )
  }

  /**
   * Excludes nondeterministic reference results from a trial. This costs reruns, so it is done only
   * if the trial has a new difference that depends on the reference's values.
   */
  private async excludeNondeterministic(
    trial: Trial,
    from: CaseId,
    { settings, perturbed }: Pick<FindingsOptions, 'settings' | 'perturbed'> = this.options,
  ): Promise<Trial> {
    const { evidence } = trial
    const isNew = (one: CaseDifference) =>
      !one.known &&
      !isSystematicMismatch(one.key) &&
      !this.parts.conclusions.queue.has(one) &&
      !this.parts.conclusions.repeats.find(one)
    if (evidence.unrepeated || evidence.concurrent || isAbsent(this.sides.reference.facts))
      return trial
    if (!findFirstMismatch(trial) || !this.differencesIn(trial).all.some(isNew)) return trial
    const { signal, oracles } = this.options
    const onReruns = (reruns: readonly Repetition[]) => {
      const bug = findOptimizerBug(trial, reruns, this.sides)
      if (bug) this.parts.upstream.add(bug, from)
    }
    const variants = { settings, oracles, perturbed: await perturbed(), onReruns }
    return retryAfterTargetLoss(this.sides, signal, () =>
      judgeDeterministicResults(trial, this.sides, variants),
    )
  }

  /** A difference that resembles a finding of the baseline or of a version repeats it only if they show it too. */
  private async matchInherited(all: readonly CaseDifference[]): Promise<void> {
    const { repeats } = this.parts.conclusions
    const similar = all.filter((one) => !one.known && repeats.findExcusedLike(one) !== undefined)
    const inherited = await ignoreLossOrInterrupt(() =>
      listInherited(similar, this.sides, this.options),
    )
    for (const one of inherited ?? []) repeats.addMembers(repeats.findExcusedLike(one) ?? '', [one])
  }

  /** Reports the bugs that the DuckLake client has with any catalog server as upstream, and returns the other differences. */
  private async withoutClientBugs(
    all: readonly CaseDifference[],
    from: CaseId,
  ): Promise<readonly CaseDifference[]> {
    const unexplained = all.filter(
      (one) => !one.known && !one.evidence.concurrent && !this.parts.conclusions.repeats.find(one),
    )
    if (this.sides.reference.facts.profile !== 'ducklake' || unexplained.length === 0) return all
    const { settings, oracles, perturbed } = this.options
    const options = { settings: dropListeners(settings), oracles, perturbed: await perturbed() }
    const bugs = await findClientBugs(unexplained, this.sides, options)
    for (const [difference, bug] of bugs) {
      this.parts.upstream.add(bug, from)
      excuseDifference(difference, { reason: 'upstream', evidence: bug.attribution.sentence })
    }
    return all.filter((one) => !bugs.has(one))
  }

  private differencesIn(trial: Trial): CaseDifferences {
    return listCaseDifferences(trial, this.sides.profile, this.options.known)
  }
}
