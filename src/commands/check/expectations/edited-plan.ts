import type { Plan, Step } from '../../../core/plan.js'
import { formatCheckId } from './check-result.js'
import { type CheckContext, type CheckedRun, runChecks } from './run-checks.js'

/** A case in which some steps are left out or replaced. */
export interface EditedPlan {
  readonly plan: Plan
  /** For each step, its number in the recorded case: `3`, or `3.2` for a statement of a batch. */
  readonly origins: readonly string[]
}

export function startEditing(plan: Plan): EditedPlan {
  return { plan, origins: plan.steps.map((_, at) => `${at + 1}`) }
}

/** `replace` gets each step with its index in the edited plan. Several new steps stand for the statements of a batch. */
export function replaceSteps(
  { plan, origins }: EditedPlan,
  replace: (step: Step, at: number) => readonly Step[],
): EditedPlan {
  const parts = plan.steps.map(replace)
  return {
    plan: { ...plan, steps: parts.flat() },
    origins: parts.flatMap((steps, at) =>
      steps.map((_, part) => `${origins[at]}${steps.length > 1 ? `.${part + 1}` : ''}`),
    ),
  }
}

/**
 * Runs an edited case as an experiment, which the ledger does not log. `asRecorded` has the results
 * under the names that the recorded case uses. Throws TargetLost and Interrupted.
 */
export async function runEdited(
  { plan, origins }: EditedPlan,
  context: CheckContext,
): Promise<CheckedRun & { readonly asRecorded: CheckedRun['results'] }> {
  const settings = { ...context.settings, observer: undefined }
  const run = await runChecks(plan, { ...context, settings })
  const findOrigin = (number: string): string => origins[Number(number) - 1] ?? number
  const findStep = (number: string): number => Number.parseInt(findOrigin(number), 10)
  const moved = [...run.results.values()].map((one) => ({
    ...one,
    section: one.section.replace(/(?<=^step )\d+/, findOrigin),
    name: one.name.replace(/(?<=step-)\d+/, (number) => `${findStep(number)}`),
    stepIndex: one.stepIndex === undefined ? undefined : findStep(`${one.stepIndex + 1}`) - 1,
  }))
  return { ...run, asRecorded: new Map(moved.map((one) => [formatCheckId(one), one])) }
}
