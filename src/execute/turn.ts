import { type Plan, statementsOf } from '../model/plan.js'

/**
 * Picks a plan's node for endpoints whose nodes have separate tables: the node that it names, or
 * else a number derived from the length of its SQL.
 */
export function pickNodeNumber(plan: Plan): number {
  const node = plan.sessions[0]?.node
  if (typeof node === 'number') return node
  return statementsOf(plan).reduce((length, { sql }) => length + sql.length, 0)
}
