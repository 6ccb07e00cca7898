import { executePlan } from '../execute/execute.js'
import type { Evidence, StepRecord } from '../model/history.js'
import { isSuccess } from '../model/outcome.js'
import type { Plan, Step } from '../model/plan.js'
import type { Target } from '../model/target.js'
import type { Sides, TrialSettings } from '../trial/trial.js'

export const SPEED_RUNS = 5

/** A change counts from this factor and this difference on, if every run of one side took longer than all of the other. */
const FACTOR_MIN = 1.5
const DIFFERENCE_MS_MIN = 2

/** A statement that takes clearly longer on one side; the times are medians. */
export interface SpeedChange {
  readonly stepIndex: number
  readonly referenceMs: number
  readonly subjectMs: number
}

/** The times of one execution, by the index of the step; NaN for a statement that failed. */
export type StepTimes = readonly number[]

/**
 * Executes the plan of a trial several times on each side in turns, and finds the statements that are clearly slower or faster.
 * Those that ran into their time limit in the trial are not repeated: each would take the whole limit again.
 */
export async function compareSpeed(
  { plan: whole, reference, subject }: Evidence,
  sides: Sides,
  settings: TrialSettings,
): Promise<readonly SpeedChange[]> {
  const cut = new Set([reference, subject].flatMap(({ records }) => records.flatMap(withoutAnswer)))
  const kept = [...whole.steps.keys()].filter((index) => !cut.has(index))
  const plan = { ...whole, steps: kept.map((index) => whole.steps[index] as Step) }
  const times = { reference: [] as StepTimes[], subject: [] as StepTimes[] }
  for (let run = 0; run < SPEED_RUNS; run += 1) {
    // Each side is first in every other turn, because the first one may find the machine in another state.
    const order =
      run % 2 === 0 ? (['reference', 'subject'] as const) : (['subject', 'reference'] as const)
    for (const side of order) times[side].push(await timesOf(plan, sides[side], settings))
  }
  return speedChanges(times.reference, times.subject).map((change) => ({
    ...change,
    stepIndex: kept[change.stepIndex] ?? change.stepIndex,
  }))
}

function withoutAnswer({ stepIndex, outcomes }: StepRecord): readonly number[] {
  return outcomes.some(({ kind }) => kind === 'unknown') ? [stepIndex] : []
}

async function timesOf(
  plan: Plan,
  target: Target,
  { timeoutMs, signal, nowNs, nextScope }: TrialSettings,
): Promise<StepTimes> {
  const limits = { timeoutMs, signal }
  const execution = { scope: nextScope(), limits, nowNs, readState: false }
  const { records } = await executePlan(plan, target, execution)
  return records.map(elapsedMs)
}

function elapsedMs({ invokedNs, completedNs, outcomes }: StepRecord): number {
  if (!outcomes.every(isSuccess)) return Number.NaN
  return Number(completedNs - invokedNs) / 1e6
}

export function speedChanges(
  reference: readonly StepTimes[],
  subject: readonly StepTimes[],
): readonly SpeedChange[] {
  const steps = reference[0]?.length ?? 0
  return Array.from({ length: steps }, (_, stepIndex) => stepIndex).flatMap((stepIndex) => {
    const [left, right] = [reference, subject].map((runs) =>
      runs.map((times) => times[stepIndex] ?? 0).toSorted((one, other) => one - other),
    ) as [number[], number[]]
    // An error comes at once, which does not make the statement faster.
    if ([...left, ...right].some(Number.isNaN)) return []
    const [referenceMs, subjectMs] = [medianOf(left), medianOf(right)]
    const [fast, slow] = referenceMs < subjectMs ? [left, right] : [right, left]
    const isApart = (slow[0] ?? 0) > (fast.at(-1) ?? 0)
    const isMuch =
      medianOf(slow) >= FACTOR_MIN * medianOf(fast) &&
      medianOf(slow) - medianOf(fast) >= DIFFERENCE_MS_MIN
    return isApart && isMuch ? [{ stepIndex, referenceMs, subjectMs }] : []
  })
}

function medianOf(sorted: readonly number[]): number {
  return sorted[Math.floor(sorted.length / 2)] ?? 0
}
