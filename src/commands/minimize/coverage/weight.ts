export interface CaseCost {
  readonly ms: number
  readonly statements: number
}

/** The cost of preparing an empty schema, opening sessions and cleaning up, measured in statements. */
const OVERHEAD_STATEMENTS = 4

/** A case counts as slow only if it took this many times longer than its statement count suggests. */
const SLOW_FACTOR = 4

/**
 * Weights each case by its statement count, multiplied by 4, 16 and so on for slow cases. Timings
 * are noisy, so only large differences count.
 */
export function computeCaseWeights(costs: readonly CaseCost[]): readonly number[] {
  const middle = medianMsPerStatement(costs)
  return costs.map(
    (cost) => countStatementsWithOverhead(cost) * computeSlownessFactor(cost, middle),
  )
}

/** Whether a case is close enough to slow that it is worth measuring again. */
export function isNearlySlow(cost: CaseCost, middleMs: number): boolean {
  return msPerStatement(cost) >= (middleMs * SLOW_FACTOR) / 2
}

/** Returns the median time per statement across cases, in milliseconds, or 0 if there are no cases. */
export function medianMsPerStatement(costs: readonly CaseCost[]): number {
  const sorted = costs.map(msPerStatement).sort((a, b) => a - b)
  return sorted[sorted.length >> 1] ?? 0
}

function computeSlownessFactor(cost: CaseCost, middle: number): number {
  let factor = 1
  while (middle > 0 && msPerStatement(cost) >= middle * factor * SLOW_FACTOR) factor *= SLOW_FACTOR
  return factor
}

function countStatementsWithOverhead({ statements }: CaseCost): number {
  return OVERHEAD_STATEMENTS + statements
}

function msPerStatement(cost: CaseCost): number {
  return cost.ms / countStatementsWithOverhead(cost)
}
