import { Interrupted } from '../../core/errors.js'
import { isTimeout } from '../../core/outcome.js'
import type { Plan } from '../../core/plan.js'
import type { Oracle } from '../../core/verdict.js'
import { ANSWER_MS_MIN, SLOWER_MAX } from '../../execute/both-sides/answer-times.js'
import { ignoreLossOrInterrupt } from '../../execute/both-sides/cut-short.js'
import { type Trial, tryPlan } from '../../execute/both-sides/trial.js'
import { describeOutcomeOf } from '../../execute/both-sides/trial-outcome.js'
import type { Sides, TrialSettings } from '../../execute/both-sides/trial-settings.js'
import { isUnanswered } from '../../execute/both-sides/unanswered.js'
import type { FoundMismatch } from '../key/culprit.js'
import { findReproducedMismatch, type MismatchSignature } from '../reduce/signature.js'
import { findFailedControl } from './control.js'
import { rerun, type Tally, tally } from './reruns.js'

/** How often a finding reproduced in reruns, and what the other reruns showed. */
export interface ReproductionCounts extends Tally {
  /** The distinct outcomes of the other reruns: `both sides agree`. */
  readonly instead: readonly string[]
  readonly last: Pick<FoundMismatch, 'trial' | 'mismatch'> | undefined
  /** Why the reruns confirm nothing, if a control failed after them. */
  readonly failedControl?: string
}

export interface ConfirmOptions {
  readonly settings: TrialSettings
  readonly oracles: readonly Oracle[]
  readonly times: number
  /** Called before every run except the first three. Return true to stop. */
  readonly shouldStop?: () => boolean
}

/** The minimum number of runs, even if time is up. Fewer would be inconclusive. */
const RUNS_MIN = 3

const NO_CONTROL = 'not confirmed, because the run ended before a control could be sent'

/** Reruns a case, counts how often it reproduces the finding with this signature, and then sends the controls. */
export async function countRuns(
  plan: Plan,
  signature: MismatchSignature,
  sides: Sides,
  { settings, oracles, times, shouldStop = () => false }: ConfirmOptions,
): Promise<ReproductionCounts> {
  const run = async (): Promise<Rerun> => {
    const trial = await tryPlan(plan, sides, oracles, settings)
    const mismatch = findReproducedMismatch(trial, signature)
    if (mismatch) return { shown: { trial, mismatch } }
    // A rerun whose response the time limit cut off does not show that the bug is gone.
    if (wasCutOff(trial)) throw new Interrupted()
    return { instead: describeOutcomeOf(trial), hasHung: hasOtherHang(trial, signature) }
  }
  // If time runs out or the target is lost, the earlier runs still count.
  const all = await rerun<Rerun>(
    (done) => (done.length === 0 ? run() : ignoreLossOrInterrupt(run)),
    {
      runsMax: times,
      // Stop after the first reproduced hang, because each one costs a full timeout.
      isDecided: (done) =>
        (signature.mismatch === 'hang' && done.some(({ shown }) => shown)) ||
        (done.length >= RUNS_MIN && shouldStop()),
    },
  )
  const last = all.findLast(({ shown }) => shown)?.shown
  const control = async () => [last && (await findFailedControl(last, sides, settings))]
  const [failedControl] = (await ignoreLossOrInterrupt(control)) ?? [NO_CONTROL]
  // Discount runs that hung: an occasional hang does not make the server's other bugs flaky.
  const counted = last ? all.filter(({ hasHung }) => !hasHung) : all
  return {
    ...tally(counted, ({ shown }) => shown),
    instead: [...new Set(all.flatMap(({ instead }) => instead ?? []))],
    last,
    ...(failedControl && { failedControl }),
  }
}

interface Rerun {
  readonly shown?: ReproductionCounts['last']
  readonly instead?: string
  readonly hasHung?: boolean
}

function wasCutOff({ evidence }: Trial): boolean {
  return evidence.subject.records.some(({ outcomes }) =>
    outcomes.some((one) => one.kind === 'unknown' && one.isCut),
  )
}

function hasOtherHang({ evidence }: Trial, sought: MismatchSignature): boolean {
  const { records } = evidence.subject
  return !isUnanswered(sought) && records.some(({ outcomes }) => outcomes.some(isTimeout))
}

export function mergeCounts(...all: readonly ReproductionCounts[]): ReproductionCounts {
  return {
    seen: all.reduce((sum, { seen }) => sum + seen, 0),
    of: all.reduce((sum, { of }) => sum + of, 0),
    instead: [...new Set(all.flatMap(({ instead }) => instead))],
    last: all.findLast(({ last }) => last)?.last,
    failedControl: all.findLast(({ failedControl }) => failedControl)?.failedControl,
  }
}

/** The number of runs used to measure a flaky finding's reproduction rate. */
export const FLAKY_RUNS = 20

/**
 * Below this reproduction rate, only whole steps are removed. Reducing within statements would need
 * too many runs per candidate.
 */
const RARE_RATE = 0.05

/** The accepted probability of rejecting a candidate that can reproduce the finding. */
const MISS_PROBABILITY = 0.05

/**
 * A smaller case must reproduce at least half as often as its original, and in at least 20% of its
 * runs unless the original's rate is lower.
 */
const KEPT_SHARE = 0.5
const OFTEN_ENOUGH = 0.2

/**
 * Returns how many runs a candidate gets before it is rejected, so that 95% of the candidates with
 * this reproduction rate are accepted.
 */
export function computeRequiredAttempts({ seen, of }: Tally): number {
  if (seen === 0 || seen >= of) return 1
  return Math.ceil(Math.log(MISS_PROBABILITY) / Math.log(1 - seen / of))
}

/** The lowest reproduction rate that a replay should still catch. */
const RAREST = { seen: 1, of: 50 }

/**
 * Returns how many runs must pass before a flaky case counts as fixed. The measured rate is biased
 * upward, because measuring starts with a failing run. Concurrent clients need only a few runs,
 * because each run sends many statements.
 */
export function repeatFor({ seen, of }: Tally, plan: Plan): number {
  return computeRequiredAttempts(seen < of && !plan.clients ? RAREST : { seen, of: of + 1 })
}

export function isRare({ seen, of }: Tally): boolean {
  return seen < RARE_RATE * of
}

/** Whether a smaller case still reproduces often enough to continue reducing from it. */
export function isOftenEnough(smaller: Tally, before: Tally): boolean {
  const [now, then] = [smaller, before].map(({ seen, of }) => (of === 0 ? 1 : seen / of))
  return (now ?? 0) >= Math.min(then ?? 0, Math.max(OFTEN_ENOUGH, KEPT_SHARE * (then ?? 0)))
}

/**
 * Returns the statement timeout for reduction, in milliseconds. Removing a condition can make a
 * statement run forever, and that should not cost the user's full timeout.
 */
export function computeCandidateTimeoutMs(
  timeoutMs: number,
  { last }: Pick<ReproductionCounts, 'last'>,
): number {
  const { reference, subject } = last?.trial.evidence ?? {}
  const records = [...(reference?.records ?? []), ...(subject?.records ?? [])]
  // Unanswered statements say nothing about response times.
  const answered = records.filter(({ outcomes }) =>
    outcomes.every(({ kind }) => kind !== 'unknown'),
  )
  const slowest = answered.reduce((most, { invokedNs, completedNs }) => {
    const ms = Number(completedNs - invokedNs) / 1e6
    return Math.max(most, ms)
  }, 0)
  const enough = Math.max(ANSWER_MS_MIN, Math.ceil(slowest * SLOWER_MAX))
  return Math.min(timeoutMs, enough)
}
