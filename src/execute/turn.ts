import { type Plan, ROUTED, statementsOf } from '../core/plan.js'
import { shortHash } from '../core/short-hash.js'
import type { Target } from '../core/target.js'
import { rotatesCases } from '../core/topology.js'

/**
 * Picks the node for a plan whose sessions share one: the node that it names, as generated plans do, or else a
 * number derived from its contents. Clients that may inject a fault get undefined, and follow the leader.
 */
export function pickNodeNumber(
  plan: Plan,
  { control }: Pick<Target, 'control'>,
): number | undefined {
  if (plan.clients && control) return undefined
  const node = plan.via ?? plan.sessions[0]?.node
  if (typeof node === 'number') return node
  if (plan.clients) return Number.parseInt(shortHash(JSON.stringify(plan.clients), 6), 16)
  // Stored cases and suites rely on staying on this node.
  return statementsOf(plan).reduce((length, { sql }) => length + sql.length, 0)
}

/** Stores the node in the plan. Otherwise each change during reduction would move the case to a different node. */
export function pinToNode(plan: Plan, target: Target): Plan {
  const { topology, nodes } = target.facts
  const isRouted = plan.features.includes(ROUTED)
  if (!rotatesCases(topology)) {
    const { via, ...anywhere } = plan
    return isRouted && via !== undefined ? anywhere : plan
  }
  const turn = plan.via === undefined || isRouted ? pickNodeNumber(plan, target) : undefined
  if (turn === undefined) return plan
  return {
    ...plan,
    via: turn % (typeof topology?.writes === 'object' ? topology.writes : nodes).length,
  }
}

/** The statements of concurrent clients are not in the plan, but its features and their settings name them. */
export function attachesDatabases(plan: Plan): boolean {
  return (
    statementsOf(plan).some(({ sql }) => /\bATTACH\b/i.test(sql)) ||
    /attach|\$\{db:/i.test(JSON.stringify(plan.clients ?? []))
  )
}
