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
import {
  type FoundMismatch,
  findReproducedMismatch,
  type MismatchSignature,
} from '../group/identity/signature.js'
import { findFailedControl } from './control.js'
import { rerun } from './reruns.js'

/** How often a finding reproduced in reruns, and what the other reruns showed. */
export interface ReproductionCounts {
  readonly seen: number
  readonly of: number
  /** The distinct outcomes of the other reruns: `both sides agree`. */
  readonly instead: readonly string[]
  readonly last: Pick<FoundMismatch, 'trial' | 'mismatch'> | undefined
  /** Why the reruns confirm nothing, if a control failed after them. */
  readonly failedControl?: string
}

type Odds = Pick<ReproductionCounts, 'seen' | 'of'>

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
  const instead = new Set<string>()
  let [seen, of, hung] = [0, 0, 0]
  let last: ReproductionCounts['last']
  const run = async (): Promise<Trial> => {
    const trial = await tryPlan(plan, sides, oracles, settings)
    // A rerun whose response the time limit cut off does not show that the bug is gone.
    if (wasCutOff(trial) && !findReproducedMismatch(trial, signature)) throw new Interrupted()
    return trial
  }
  const count = async (): Promise<true | undefined> => {
    // If time runs out or the target is lost, the earlier runs still count.
    const trial = of === 0 ? await run() : await ignoreLossOrInterrupt(run)
    if (!trial) return undefined
    of += 1
    const mismatch = findReproducedMismatch(trial, signature)
    if (mismatch) {
      seen += 1
      last = { trial, mismatch }
    } else instead.add(describeOutcomeOf(trial))
    if (!mismatch && hasOtherHang(trial, signature)) hung += 1
    return true
  }
  await rerun(count, {
    runsMax: times,
    // Stop after the first reproduced hang, because each one costs a full timeout.
    isDecided: () =>
      (signature.mismatch === 'hang' && seen > 0) || (of >= RUNS_MIN && shouldStop()),
  })
  const shown = last
  const failedControl =
    shown &&
    ((await ignoreLossOrInterrupt(async () => [
      await findFailedControl(shown, sides, settings),
    ])) ?? [NO_CONTROL])[0]
  // Discount runs that hung: an occasional hang does not make the server's other bugs flaky.
  return {
    seen,
    of: seen > 0 ? of - hung : of,
    instead: [...instead],
    last,
    ...(failedControl && { failedControl }),
  }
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

export function mergeCounts(
  one: ReproductionCounts,
  other: ReproductionCounts,
): ReproductionCounts {
  return {
    seen: one.seen + other.seen,
    of: one.of + other.of,
    instead: [...new Set([...one.instead, ...other.instead])],
    last: other.last ?? one.last,
    failedControl: other.failedControl ?? one.failedControl,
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
export function computeRequiredAttempts({ seen, of }: Odds): number {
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
export function repeatFor({ seen, of }: Odds, plan: Plan): number {
  return computeRequiredAttempts(seen < of && !plan.clients ? RAREST : { seen, of: of + 1 })
}

export function isRare({ seen, of }: Odds): boolean {
  return seen < RARE_RATE * of
}

/** Whether a smaller case still reproduces often enough to continue reducing from it. */
export function isOftenEnough(smaller: Odds, before: Odds): boolean {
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
