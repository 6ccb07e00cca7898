import type { Step } from '../../../core/plan.js'
import type { LoadedCase } from '../loaded-case.js'

/** Replaces each step with any number of steps, which keep its line and input statement. */
export function replaceSteps(
  loaded: LoadedCase,
  replace: (step: Step, index: number) => readonly Step[],
): LoadedCase {
  const { plan } = loaded.case
  const all = plan.steps.flatMap((old, index) =>
    replace(old, index).map((step) => ({ step, index })),
  )
  const clients = plan.clients?.map((one) => ({
    ...one,
    at: all.filter(({ index }) => index < one.at).length,
  }))
  return {
    ...loaded,
    case: {
      ...loaded.case,
      plan: { ...plan, steps: all.map(({ step }) => step), ...(clients && { clients }) },
    },
    lines: all.map(({ index }) => loaded.lines?.[index] ?? 1),
    sources: all.map(({ index }) => loaded.sources?.[index]),
  }
}
