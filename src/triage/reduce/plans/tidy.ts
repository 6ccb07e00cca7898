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
  const counts = new Map<string, number>()
  for (const step of steps) {
    const name = getSameLabel(step)
    if (name !== undefined) counts.set(name, (counts.get(name) ?? 0) + 1)
  }
  return steps.map((step) => {
    const name = getSameLabel(step)
    if (step.kind !== 'statement' || name === undefined || counts.get(name) !== 1) return step
    const { same, ...statement } = step.statement
    return { ...step, statement }
  })
}

function getSameLabel(step: Step): string | undefined {
  return step.kind === 'statement' ? step.statement.same : undefined
}
