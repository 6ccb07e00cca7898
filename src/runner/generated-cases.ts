import type { CaseId } from '../core/plan.js'
import { planOfRunCase } from '../generate/sample.js'
import { isSmokeCheck } from '../report/case-tables.js'
import type { KnownDifferences } from '../triage/excuse/known/known-differences.js'
import type { TriageClock } from '../triage/triage-clock.js'
import type { Agenda, SmokeCheck } from './agenda.js'
import type { CampaignSettings } from './campaign-settings.js'
import type { RunVariations, VariedCase } from './run-variations.js'
import type { ScheduledCase } from './schedule.js'
import type { TimeShares } from './time-shares.js'

/** A case and its plan, without the reads that would only reproduce known differences. */
export type PlannedCase = { readonly id: CaseId; readonly isWalk?: true } & VariedCase &
  ReturnType<KnownDifferences['withoutKnownReads']>

/** A turn takes no new case after this time, because cases that must run alone wait for its end. */
const TURN_MS_MAX = 30_000

/** Concurrent clients and bulk data are not visible in a plan's steps, and count as this many. */
const LARGE_CASE_STEPS = 10_000

type GeneratorSettings = Pick<CampaignSettings, 'seed' | 'context' | 'nowMs'> & {
  readonly known: KnownDifferences
  readonly clock: TriageClock
  readonly variations: RunVariations
}

/** The case source of `run`: generates the plans of the agenda's cases, and charges their time to its tracks. */
export class GeneratedCases implements Iterable<PlannedCase> {
  /** A case that is measured or postponed is not generated twice. */
  private readonly plans = new WeakMap<ScheduledCase | SmokeCheck, PlannedCase>()
  private turnStartedMs = 0

  constructor(
    private readonly agenda: Agenda,
    private readonly shares: TimeShares | undefined,
    private readonly settings: GeneratorSettings,
  ) {}

  *[Symbol.iterator](): Generator<PlannedCase> {
    const { nowMs } = this.settings
    for (;;) {
      const startedMs = nowMs()
      const next = this.agenda.take(this.measure)
      if (!next) return
      const planned = this.plan(next)
      this.shares?.charge(this.agenda.findTrack(next), nowMs() - startedMs)
      yield planned
    }
  }

  async chargeTurn(first: PlannedCase, turn: () => Promise<void>): Promise<void> {
    const { nowMs, clock } = this.settings
    const [startedMs, triagedMs] = [nowMs(), clock.spentMs]
    this.turnStartedMs = startedMs
    await turn()
    this.shares?.charge(
      this.agenda.findTrack(first),
      nowMs() - startedMs - (clock.spentMs - triagedMs),
    )
  }

  /**
   * Takes another case from the track of `first`. With a time limit, cases that must run alone wait
   * for later turns of their track, so that they cannot use up the time of the other tracks.
   */
  takeAlong(first: PlannedCase, mayShare: (one: PlannedCase) => boolean): PlannedCase | undefined {
    while (this.settings.nowMs() - this.turnStartedMs <= this.limitTurn(first)) {
      if (isSmokeCheck(first.id.workload)) return this.takeSmokeCheck(mayShare)
      const next = this.agenda.takeAlong(first, this.measure)
      const planned = next && this.plan(next)
      if (!planned || !this.shares || mayShare(planned)) return planned
      this.agenda.postpone(next)
    }
    return undefined
  }

  /** Workers are idle while a turn ends, and no other track may go before the basics anyway. */
  private limitTurn({ id }: PlannedCase): number {
    const isOfBasics = this.agenda.waitingBasics.length > 0 && !isSmokeCheck(id.workload)
    return Math.min(TURN_MS_MAX, this.shares && !isOfBasics ? this.shares.turnMs : Infinity)
  }

  /** Smoke checks are ordered by importance, so none overtakes one that must run alone. */
  private takeSmokeCheck(mayShare: (one: PlannedCase) => boolean): PlannedCase | undefined {
    const [next] = this.agenda.smokeChecks
    const planned = next && this.plan(next)
    if (!planned || !mayShare(planned)) return undefined
    this.agenda.smokeChecks.shift()
    return planned
  }

  private plan(scheduled: ScheduledCase | SmokeCheck): PlannedCase {
    const { seed, context, variations } = this.settings
    const { id } = scheduled
    const generate = () =>
      'plan' in scheduled
        ? { plan: scheduled.plan }
        : variations.adapt(planOfRunCase(scheduled.workload, context, { seed, index: id.index }))
    const planned = this.plans.get(scheduled) ?? {
      ...this.prepare(id, generate()),
      ...('isWalk' in scheduled && { isWalk: scheduled.isWalk }),
    }
    this.plans.set(scheduled, planned)
    return planned
  }

  private readonly measure = (scheduled: ScheduledCase): number => {
    const { steps, clients } = this.plan(scheduled).plan
    const { isLarge, isShownOnce } = scheduled.workload
    return (
      steps.length +
      (clients || isLarge ? LARGE_CASE_STEPS : 0) +
      (isShownOnce ? LARGE_CASE_STEPS : 0)
    )
  }

  private prepare(id: CaseId, { plan, plain }: VariedCase): PlannedCase {
    const { source } = plan
    return {
      id: source === undefined ? id : { ...id, source },
      ...this.settings.known.withoutKnownReads(plan),
      ...(plain && { plain: this.settings.known.withoutKnownReads(plain).plan }),
    }
  }
}
