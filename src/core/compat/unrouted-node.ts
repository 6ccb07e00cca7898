import { type Plan, statementsOf } from '../plan.js'

/** The node of a sequential case that names none. Stored cases and suites rely on staying there. */
export function computeUnroutedTurn(plan: Plan): number {
  return statementsOf(plan).reduce((length, { sql }) => length + sql.length, 0)
}
