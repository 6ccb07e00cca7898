import type { StepRecord } from '../core/history.js'
import { isNotSent, isSuccess, type Reply } from '../core/outcome.js'
import { type Plan, statementAt } from '../core/plan.js'
import { Dependents, listStepEffects } from '../sql/dependence.js'
import { withhold } from './replies.js'

export const SETUP_SKIPPED = 'it needs a table that the server could not create'

/**
 * Lists the steps that name a table or view whose creation is skipped, up to a step that creates it
 * again. They would fail on both sides, and abort the transactions of the steps that can still run.
 */
export function listDependentSteps(
  { steps }: Pick<Plan, 'steps'>,
  isSkipped: (stepIndex: number) => boolean,
): readonly number[] {
  if (!steps.some((_, index) => isSkipped(index))) return []
  const [existing, missing] = [new Set<string>(), new Dependents<true>()]
  const dependents: number[] = []
  for (const [index, step] of steps.entries()) {
    const statements = listStepEffects(step)
    const created = statements.flatMap(({ kind, writes }) =>
      /^CREATE (?:TABLE|VIEW)$/.test(kind) ? (writes[0]?.name ?? []) : [],
    )
    missing.set(created, undefined)
    const isDependent = !isSkipped(index) && statements.some((one) => missing.find(one).length > 0)
    if (isDependent) dependents.push(index)
    for (const name of created)
      if (!isDependent && !isSkipped(index)) existing.add(name)
      else if (!existing.has(name)) missing.set([name], true)
  }
  return dependents
}

/**
 * Returns the reply for a step that needs a table which only the reference could create. The failed
 * CREATE is the mismatch, and the step could only repeat it.
 */
export function withholdAfterFailedSetup(
  plan: Plan,
  stepIndex: number,
  { records, reference }: Readonly<Record<'records' | 'reference', readonly StepRecord[]>>,
): Reply | undefined {
  const hasFailed = (at: number): boolean =>
    records[at]?.outcomes.at(-1)?.kind === 'error' &&
    !isNotSent(records[at]?.outcomes.at(-1)) &&
    !statementAt(plan, at)?.mayReject &&
    reference[at]?.outcomes.every(isSuccess) === true
  const steps = plan.steps.slice(0, stepIndex + 1)
  if (!listDependentSteps({ steps }, hasFailed).includes(stepIndex)) return undefined
  const last = records.findLast(({ session }) => session === steps[stepIndex]?.session)
  return withhold(SETUP_SKIPPED, last?.status)
}
