import { isTimeout } from '../../model/outcome.js'
import type { Plan } from '../../model/plan.js'
import type { Oracle } from '../../model/verdict.js'
import { ANSWER_MS_MIN, SLOWER_MAX } from '../../trial/answer-times.js'
import { unlessCutShort } from '../../trial/cut-short.js'
import { type Sides, type Trial, type TrialSettings, tryPlan } from '../../trial/trial.js'
import { describeOutcomeOf } from '../../trial/trial-outcome.js'
import { type FoundMismatch, type MismatchSignature, showsAgain } from '../identity/signature.js'
import { isUnanswered } from '../unanswered.js'

/** How often a finding showed when its case was run again, and what the other runs showed. */
export interface ReproductionCounts {
  readonly seen: number
  readonly of: number
  /** What the other runs showed, without repetitions: `both sides agree`. */
  readonly instead: readonly string[]
  readonly last: Pick<FoundMismatch, 'trial' | 'mismatch'> | undefined
}

type Odds = Pick<ReproductionCounts, 'seen' | 'of'>

export interface ConfirmOptions {
  readonly settings: TrialSettings
  readonly oracles: readonly Oracle[]
  readonly times: number
  /** Called before every run except the first three. The runs end when it returns true. */
  readonly shouldStop?: () => boolean
}

/** The least number of runs, even where no time is left: fewer would prove nothing. */
const RUNS_MIN = 3

/** Runs a case again and counts how often it shows the finding with this signature. */
export async function countRuns(
  plan: Plan,
  signature: MismatchSignature,
  sides: Sides,
  { settings, oracles, times, shouldStop = () => false }: ConfirmOptions,
): Promise<ReproductionCounts> {
  const instead = new Set<string>()
  let [seen, of, hung] = [0, 0, 0]
  let last: ReproductionCounts['last']
  // Each further run of a statement that is never answered costs its whole time limit.
  const isEnough = () => signature.mismatch === 'hang' && seen > 0
  for (; of < times && !isEnough() && (of < RUNS_MIN || !shouldStop()); of += 1) {
    const run = () => tryPlan(plan, sides, oracles, settings)
    // Where the time ends or the target is lost, the runs before that still count.
    const trial = of === 0 ? await run() : await unlessCutShort(run)
    if (!trial) break
    const mismatch = showsAgain(trial, signature)
    if (mismatch) {
      seen += 1
      last = { trial, mismatch }
    } else instead.add(describeOutcomeOf(trial))
    if (!mismatch && hasOtherHang(trial, signature)) hung += 1
  }
  // A server that hangs at times does not make its other faults flaky.
  return { seen, of: seen > 0 ? of - hung : of, instead: [...instead], last }
}

function hasOtherHang({ evidence }: Trial, sought: MismatchSignature): boolean {
  const { records } = evidence.subject
  return !isUnanswered(sought) && records.some(({ outcomes }) => outcomes.some(isTimeout))
}

export function together(one: ReproductionCounts, other: ReproductionCounts): ReproductionCounts {
  return {
    seen: one.seen + other.seen,
    of: one.of + other.of,
    instead: [...new Set([...one.instead, ...other.instead])],
    last: other.last ?? one.last,
  }
}

/** The number of runs that measure how often a flaky finding shows. */
export const FLAKY_RUNS = 20

/**
 * A finding that shows in a smaller share of its runs is reduced only by whole steps. To reduce inside of statements,
 * each candidate would need too many runs.
 */
const SELDOM = 0.05

/** The accepted probability that a candidate is rejected although it can show the finding. */
const MISSED = 0.05

/**
 * A smaller case must show the finding at least half as often as its original, and in at least 20 % of its runs, unless
 * the original shows it less often than that.
 */
const KEPT_SHARE = 0.5
const OFTEN_ENOUGH = 0.2

/**
 * The number of runs before a candidate is rejected. Of all candidates that show the finding as often as this series,
 * 95 % are accepted.
 */
export function attemptsFor({ seen, of }: Odds): number {
  if (seen === 0 || seen >= of) return 1
  return Math.ceil(Math.log(MISSED) / Math.log(1 - seen / of))
}

/** The rarest wrong answer that a replay is meant to show again. */
const RAREST = { seen: 1, of: 50 }

/**
 * How many runs must agree before a flaky case counts as mended. The measured rate is too high, because measuring starts with a
 * run that differed. A few runs are enough for concurrent clients, because each run sends many statements.
 */
export function repeatFor({ seen, of }: Odds, plan: Plan): number {
  return attemptsFor(seen < of && !plan.clients ? RAREST : { seen, of: of + 1 })
}

export function isSeldom({ seen, of }: Odds): boolean {
  return seen < SELDOM * of
}

/** Whether a smaller case still shows the finding often enough to continue with it. */
export function isOftenEnough(smaller: Odds, before: Odds): boolean {
  const [now, then] = [smaller, before].map(({ seen, of }) => (of === 0 ? 1 : seen / of))
  return (now ?? 0) >= Math.min(then ?? 0, Math.max(OFTEN_ENOUGH, KEPT_SHARE * (then ?? 0)))
}

/**
 * The timeout of a statement during a reduction, in milliseconds. Without one of its conditions a statement may run
 * forever, and that should not take as long as the user's own timeout.
 */
export function candidateTimeoutMs(
  timeoutMs: number,
  { last }: Pick<ReproductionCounts, 'last'>,
): number {
  const { reference, subject } = last?.trial.evidence ?? {}
  const records = [...(reference?.records ?? []), ...(subject?.records ?? [])]
  // Statements that were never answered do not show how long an answer takes.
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
