import type { Evidence, StepRecord } from '../core/history.js'
import { isSuccess } from '../core/outcome.js'
import type { Plan, Step } from '../core/plan.js'
import type { Target } from '../core/target.js'
import type { Sides, TrialSettings } from '../execute/both-sides/trial-settings.js'
import { executePlan } from '../execute/execute.js'

export const SPEED_RUNS = 5

/**
 * A speed change needs at least this ratio and this difference between the medians. In addition,
 * the two sides' timings must not overlap.
 */
const FACTOR_MIN = 1.5
const DIFFERENCE_MS_MIN = 2

/** A statement that is clearly slower on one side. The times are medians. */
export interface SpeedChange {
  readonly stepIndex: number
  readonly referenceMs: number
  readonly subjectMs: number
}

/** The milliseconds per step in one execution, or NaN for a failed statement. */
export type StepTimes = readonly number[]

/**
 * Runs a trial's plan several times on each side, alternating, and finds the statements that are
 * clearly slower or faster. Statements that timed out in the trial are skipped, because each would
 * take the full timeout again.
 */
export async function compareSpeed(
  { plan: whole, reference, subject }: Evidence,
  sides: Sides,
  settings: TrialSettings,
): Promise<readonly SpeedChange[]> {
  const cut = new Set(
    [reference, subject].flatMap(({ records }) => records.flatMap(stepIndexIfUnanswered)),
  )
  const kept = [...whole.steps.keys()].filter((index) => !cut.has(index))
  const plan = { ...whole, steps: kept.map((index) => whole.steps[index] as Step) }
  const times = { reference: [] as StepTimes[], subject: [] as StepTimes[] }
  for (let run = 0; run < SPEED_RUNS; run += 1) {
    // Alternate the order, because the side that runs first may see different machine conditions.
    const order =
      run % 2 === 0 ? (['reference', 'subject'] as const) : (['subject', 'reference'] as const)
    for (const side of order) times[side].push(await measureSteps(plan, sides[side], settings))
  }
  return findSpeedChanges(times.reference, times.subject).map((change) => ({
    ...change,
    stepIndex: kept[change.stepIndex] ?? change.stepIndex,
  }))
}

function stepIndexIfUnanswered({ stepIndex, outcomes }: StepRecord): readonly number[] {
  return outcomes.some(({ kind }) => kind === 'unknown') ? [stepIndex] : []
}

async function measureSteps(
  plan: Plan,
  target: Target,
  { timeoutMs, signal, nowNs, nextScope }: TrialSettings,
): Promise<StepTimes> {
  const limits = { timeoutMs, signal }
  const execution = { scope: nextScope(), limits, nowNs, readState: false }
  const { records } = await executePlan(plan, target, execution)
  return records.map(getSuccessfulStepMs)
}

function getSuccessfulStepMs({ invokedNs, completedNs, outcomes }: StepRecord): number {
  if (!outcomes.every(isSuccess)) return Number.NaN
  return Number(completedNs - invokedNs) / 1e6
}

export function findSpeedChanges(
  reference: readonly StepTimes[],
  subject: readonly StepTimes[],
): readonly SpeedChange[] {
  const steps = reference[0]?.length ?? 0
  return Array.from({ length: steps }, (_, stepIndex) => stepIndex).flatMap((stepIndex) => {
    const [left, right] = [reference, subject].map((runs) =>
      runs.map((times) => times[stepIndex] ?? 0).toSorted((one, other) => one - other),
    ) as [number[], number[]]
    // A statement that fails quickly is not faster.
    if ([...left, ...right].some(Number.isNaN)) return []
    const [referenceMs, subjectMs] = [getMedianOfSorted(left), getMedianOfSorted(right)]
    const [fast, slow] = referenceMs < subjectMs ? [left, right] : [right, left]
    const isApart = (slow[0] ?? 0) > (fast.at(-1) ?? 0)
    const isSignificant =
      getMedianOfSorted(slow) >= FACTOR_MIN * getMedianOfSorted(fast) &&
      getMedianOfSorted(slow) - getMedianOfSorted(fast) >= DIFFERENCE_MS_MIN
    return isApart && isSignificant ? [{ stepIndex, referenceMs, subjectMs }] : []
  })
}

function getMedianOfSorted(sorted: readonly number[]): number {
  return sorted[Math.floor(sorted.length / 2)] ?? 0
}
