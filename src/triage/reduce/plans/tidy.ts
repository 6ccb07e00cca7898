import type { Plan, Step } from '../../../core/plan.js'

/**
 * Removes redundant open and close steps, unused sessions and unpaired `same` labels. Returns
 * undefined if a statement uses a closed session, which no target could run.
 */
export function normalizePlan(plan: Plan): Plan | undefined {
  const kept = dropRedundantSessionSteps(plan.steps)
  if (!kept) return undefined
  const steps = dropUnpairedLabels(kept)
  const used = new Set(steps.map((step) => step.session))
  return { ...plan, steps, sessions: plan.sessions.filter(({ name }) => used.has(name)) }
}

function dropRedundantSessionSteps(steps: readonly Step[]): readonly Step[] | undefined {
  const closed = new Set<string>()
  const kept: Step[] = []
  for (const step of steps) {
    const isClosed = closed.has(step.session)
    if (step.kind === 'statement' && isClosed) return undefined
    if (step.kind === 'open' && !isClosed) continue
    if (step.kind === 'close' && isClosed) continue
    if (step.kind === 'open') closed.delete(step.session)
    if (step.kind === 'close') closed.add(step.session)
    kept.push(step)
  }
  return kept
}

function dropUnpairedLabels(steps: readonly Step[]): readonly Step[] {
  const byLabel = Map.groupBy(steps, getSameLabel)
  return steps.map((step) => {
    if (step.kind !== 'statement' || step.statement.same === undefined) return step
    const { same, ...statement } = step.statement
    return byLabel.get(same)?.length === 1 ? { ...step, statement } : step
  })
}

export function getSameLabel(step: Step): string | undefined {
  return step.kind === 'statement' ? step.statement.same : undefined
}
