import { listCombinations, type Plan } from '../../src/core/plan.js'

/** Keeps the shared steps, and the combinations whose names start with one of these texts. Undefined if there is none. */
export function keepCombinations(plan: Plan, ...starts: readonly string[]): Plan | undefined {
  const all = [...listCombinations(plan)]
  const others = all.filter(([{ name }]) => !starts.some((start) => name.startsWith(start)))
  const dropped = others.flatMap(([, steps]) => steps)
  return others.length < all.length
    ? { ...plan, steps: plan.steps.filter((_, at) => !dropped.includes(at)) }
    : undefined
}
