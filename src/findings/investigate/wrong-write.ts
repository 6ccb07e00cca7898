import type { Plan, Step } from '../../model/plan.js'
import { skeleton } from '../../sql/skeleton.js'
import { statementKind } from '../../sql/statement-kind.js'
import { mismatchOf, type Sides, type Trial, tryPlan } from '../../trial/trial.js'
import type { Investigation } from './investigate.js'

/**
 * The index of the step that left other data on the subject than on the reference, where a later statement showed that.
 * Undefined where the data are equal before that statement, so that its answer is wrong by itself, and where the search
 * takes longer than a reduction may.
 */
export async function causeInData(
  { evidence: { plan } }: Trial,
  shownAt: number,
  { sides, investigation }: { readonly sides: Sides; readonly investigation: Investigation },
): Promise<number | undefined> {
  const { oracles, settings, nowMs, reduceBudgetMs, signal } = investigation
  const deadlineMs = nowMs() + reduceBudgetMs
  const ofState = oracles.filter(({ readsState }) => readsState === true)
  if (ofState.length === 0) return undefined
  const differAfter = async (count: number): Promise<boolean> => {
    const beginning = { ...plan, steps: plan.steps.slice(0, count), features: [] }
    return mismatchOf(await tryPlan(beginning, sides, ofState, settings)) !== undefined
  }
  if (!(await differAfter(shownAt))) return undefined
  let [equal, different] = [0, shownAt]
  while (different - equal > 1) {
    if (signal.aborted || nowMs() > deadlineMs) return undefined
    const middle = Math.floor((equal + different) / 2)
    if (await differAfter(middle)) different = middle
    else equal = middle
  }
  return different - 1
}

/** A plan without such a step and those like it, so that nothing in it follows from their fault. */
export function withoutCause(plan: Plan, cause: number): Plan {
  const shape = shapeOf(plan.steps[cause])
  const isCause = (step: Step) => shape !== undefined && shapeOf(step) === shape
  if (shape !== 'ROLLBACK') return { ...plan, steps: plan.steps.filter((step) => !isCause(step)) }
  // Left out alone, a ROLLBACK would leave its transaction open for everything after it.
  return { ...plan, steps: plan.steps.map((step) => (isCause(step) ? committed(step) : step)) }
}

function shapeOf(step: Step | undefined): string | undefined {
  if (step?.kind !== 'statement') return undefined
  const { sql } = step.statement
  return statementKind(sql) === 'ROLLBACK' ? 'ROLLBACK' : skeleton(sql)
}

function committed(step: Step): Step {
  if (step.kind !== 'statement') return step
  return { ...step, statement: { ...step.statement, sql: 'COMMIT' } }
}
