import { findCatalogRejection } from '../../core/catalog-query.js'
import type { Evidence, StepRecord } from '../../core/history.js'
import { appendAll } from '../../core/long-lists.js'
import { listCombinations, type Plan } from '../../core/plan.js'
import { usesSecondLogin } from '../../core/tenants.js'
import { executeOnTarget } from '../../execute/both-sides/one-side.js'
import { hasCrashed } from '../../execute/both-sides/reference-crash.js'
import { judgeWithOracles, type Trial } from '../../execute/both-sides/trial.js'
import { listDependentSteps, SETUP_SKIPPED } from '../../execute/failed-setup.js'
import type { CountedReason } from '../../report/events.js'
import type { Grammar } from '../../sql/peg/grammar.js'
import { isAbsent } from '../../targets/absent.js'
import { abandonAttempt } from '../cases/abandoned-attempt.js'
import { type CaseContext, runCase } from '../cases/run-case.js'
import { runTrialProbe } from '../cases/trial-probe.js'
import { restrictEvidence } from '../restrict-evidence.js'
import { Learner, type UnsupportedStep } from './learner.js'
import type { Refusals } from './refusals.js'
import type { RejectedCalls } from './rejected-calls.js'
import { findRejection, mayBreakLaterSteps } from './rejection.js'
import { needsOfStep } from './statement-needs.js'
import type { StoredTypes } from './stored-types.js'

/** One rejection can mask another, so a case may need several reruns. The last one stops before the first rejection. */
const RERUNS_MAX = 3

/** Limits and accounts for every execution of a case after its first. */
export interface RerunBudget {
  hasTime(): boolean
  charge<T>(work: () => Promise<T>): Promise<T>
}

const UNLIMITED: RerunBudget = { hasTime: () => true, charge: (work) => work() }

export interface TrialContext extends CaseContext {
  readonly reruns?: RerunBudget
  /** Unset for a recording, which keeps a rejected command so that `check` notices its fix. */
  readonly rejectedCalls?: RejectedCalls
  /**
   * The endpoint's unsupported features. Undefined if the profile is complete, so that any other
   * rejection is a finding.
   */
  readonly refusals: Refusals | undefined
  /** DuckDB's grammar, which is needed to remove columns from a case. */
  readonly grammar?: () => Promise<Grammar | undefined>
}

/** A trial of the part of a plan that the endpoint supports, and the changes that were needed. */
export interface SupportedTrial {
  readonly trial: Trial
  /** `refused`: skipped columns and statements. `simplified`: statements that were sent as simple queries. */
  readonly refused: readonly CountedReason[]
  readonly simplified: readonly CountedReason[]
  /** The whole plan, if there was no time to rerun it without its unsupported features. */
  readonly postponed?: Plan
  /** The case ends early, so the endpoint may support some of the steps that are missing. */
  readonly isCut?: boolean
}

/**
 * Runs cases without the parts that an unknown endpoint rejects, so that the rest of each case can
 * be judged.
 */
export class SupportedTrials {
  constructor(private readonly running: TrialContext) {}

  async run(plan: Plan): Promise<SupportedTrial> {
    const { rejectedCalls } = this.running

    const last = await this.runUntilSupported(
      rejectedCalls?.removeFrom(plan) ?? plan,
      async (trial, steps) => {
        if (steps.length > 0)
          await abandonAttempt(trial, { steps, reason: 'unsupported' }, this.running)
      },
    )
    rejectedCalls?.learn(last.trial.evidence)
    return last
  }

  private async runUntilSupported(
    asPlanned: Plan,
    abandon: (trial: Trial, rejected: readonly number[]) => Promise<void>,
  ): Promise<SupportedTrial> {
    const { refusals, grammar, reruns: budget = UNLIMITED } = this.running
    const [refused, simplified]: [CountedReason[], CountedReason[]] = [[], []]
    // Tenants send statements that must fail, and their oracle reports rejections itself.
    if (!refusals || usesSecondLogin(asPlanned))
      return { trial: await this.tryOnce(asPlanned), refused, simplified }
    const learner = new Learner({
      refusals,
      grammar,
      execute: (probe) => budget.charge(() => runTrialProbe(probe, this.running)),
    })
    const learnIf = async (isAllowed: boolean, evidence: Evidence) =>
      isAllowed ? learner.learn(evidence) : []
    let plan = asPlanned
    let postponed: Plan | undefined
    for (let reruns = 0; ; reruns += 1) {
      const stored = await this.withStoredColumns(plan)
      plan = stored.plan
      appendAll(
        refused,
        stored.because.map((because) => ({ what: 'column', because, count: 1 })),
      )
      const supported = refusals.supportedPart(
        plan,
        await budget.charge(() => this.readReferenceRecords(plan)),
        reruns > 0,
      )
      appendAll(
        refused,
        supported.refused.map((one) => ({ what: 'statement', ...one })),
      )
      appendAll(
        simplified,
        supported.simplified.map((one) => ({ what: 'statement', ...one })),
      )
      plan = supported.plan
      const trial = await (reruns > 0 ? budget : UNLIMITED).charge(() => this.tryOnce(plan))
      if (hasCrashed(trial.evidence.reference)) return { trial, refused, simplified }
      const hasTime = budget.hasTime()
      const rejected = hasTime ? [] : listNewRejections(trial.evidence, refusals)
      if (!hasTime && (reruns > 0 || !losesMostSteps(trial.evidence, rejected))) {
        refusals.countLosses(trial.evidence)
        await abandon(trial, rejected)
        const cut = this.cutAtRejection({ trial, refused, simplified }, rejected)
        return { postponed, ...cut }
      }
      if (!hasTime) postponed = plan
      const unsupported = hasTime
        ? await learnIf(reruns < RERUNS_MAX, trial.evidence)
        : rejected.map((stepIndex) => ({ stepIndex, skipReason: REJECTED }))
      if (unsupported.length === 0) {
        // Only the last trial is reported. Disabling a protocol mode earlier would hide the lost connection.
        refusals.countLosses(trial.evidence)
        return { trial, refused, simplified, ...(reruns >= RERUNS_MAX && { isCut: true }) }
      }
      await abandon(
        trial,
        unsupported.map(({ stepIndex }) => stepIndex),
      )
      const rest = (reruns + 1 < RERUNS_MAX ? skipSteps : truncateAtUnsupportedStep)(
        plan,
        unsupported,
      )
      appendAll(refused, rest.skipped)
      plan = { ...plan, steps: rest.steps }
    }
  }

  /** Without time to isolate a rejected feature, a rejected read is left out, and the case ends before a rejected write. */
  private cutAtRejection(whole: SupportedTrial, rejected: readonly number[]): SupportedTrial {
    const { sides, oracles } = this.running
    const { evidence } = whole.trial
    const { steps } = evidence.plan
    if (rejected.length === 0) return whole
    const end = rejected.find((at) => mayBreakLaterSteps(evidence, at))
    const kept = steps.slice(0, end).filter((_, at) => !rejected.includes(at))
    const judges = oracles.filter(
      ({ readsState, checks, predict }) => !readsState && !checks && !predict,
    )
    const because = 'the server rejected it or an earlier write as unsupported'
    return {
      ...whole,
      trial: {
        ...judgeWithOracles(
          restrictEvidence(evidence, { ...evidence.plan, steps: kept }),
          sides,
          judges,
        ),
        execution: whole.trial.execution,
      },
      postponed: evidence.plan,
      isCut: end !== undefined,
      refused: [
        ...whole.refused,
        { what: 'statement', because, count: steps.length - kept.length },
      ],
    }
  }

  private async withStoredColumns(plan: Plan): Promise<ReturnType<StoredTypes['supportedPart']>> {
    const types = this.running.refusals?.stored
    const grammar = types?.all.length ? await this.running.grammar?.() : undefined
    return grammar && types ? types.supportedPart(plan, grammar) : { plan, because: [] }
  }

  private tryOnce(plan: Plan): Promise<Trial> {
    return runCase({ header: {}, plan }, this.running)
  }

  /** Executes the plan on the reference to learn the types of its results, which only the reference knows. */
  private async readReferenceRecords(plan: Plan): Promise<readonly StepRecord[]> {
    const { sides, settings, refusals } = this.running
    if (!refusals?.dependsOnResultTypes || plan.clients || isAbsent(sides.reference.facts)) {
      return []
    }
    const side = { settings, oracles: [], profile: sides.profile }
    return (await executeOnTarget(plan, sides.reference, side)).records
  }
}

const REJECTED = 'the server rejected it as unsupported'

/** Lists the rejected steps that use a feature which has never worked. Any other rejection is a mismatch. */
export function listNewRejections(evidence: Evidence, refusals: Refusals): readonly number[] {
  if (evidence.concurrent) return []
  refusals.recordSuccesses(evidence)
  return [...evidence.plan.steps.keys()].filter(
    (at) =>
      findRejection(evidence, at) &&
      !findCatalogRejection(evidence, at) &&
      refusals.filterUnproven(needsOfStep(evidence, at)).size > 0,
  )
}

/** A shorter case is not worth a rerun, because smoke checks and small cases are mostly about the rejected write. */
const LOST_STEPS_MIN = 20

/** If a rejected write comes early, one rerun without it tests about as much as a new case would. */
function losesMostSteps(evidence: Evidence, rejected: readonly number[]): boolean {
  // The rejection of one combination must not cost the others their comparison.
  if (rejected.length > 0 && listCombinations(evidence.plan).size > 1) return true
  const { length } = evidence.plan.steps
  const lost = length - (rejected.find((at) => mayBreakLaterSteps(evidence, at)) ?? length)
  return lost >= Math.max(LOST_STEPS_MIN, length / 2)
}

interface RemainingSteps {
  readonly steps: Plan['steps']
  readonly skipped: readonly CountedReason[]
}

function skipSteps({ steps }: Plan, unsupported: readonly UnsupportedStep[]): RemainingSteps {
  const reasons = new Map(
    unsupported.flatMap(({ stepIndex, skipReason }) =>
      skipReason ? [[stepIndex, skipReason] as const] : [],
    ),
  )
  for (const index of listDependentSteps({ steps }, (at) => reasons.has(at)))
    reasons.set(index, SETUP_SKIPPED)
  return {
    steps: steps.filter((_, index) => !reasons.has(index)),
    skipped: [...reasons.values()].map((because) => ({ what: 'statement', because, count: 1 })),
  }
}

function truncateAtUnsupportedStep(
  { steps }: Plan,
  [first]: readonly UnsupportedStep[],
): RemainingSteps {
  const kept = steps.slice(0, first?.stepIndex)
  const because = `the case still had unsupported statements after ${RERUNS_MAX} attempts`
  return {
    steps: kept,
    skipped: [{ what: 'statement', because, count: steps.length - kept.length }],
  }
}
