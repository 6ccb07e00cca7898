import { hasFaultSteps } from '../../core/fault-step.js'
import { type Plan, ROUTED, type SessionSpec } from '../../core/plan.js'
import { usesSecondLogin } from '../../core/tenants.js'
import { STORAGE_SESSION } from '../storage/storage-steps.js'
import type { VariedWorkload } from './variation.js'

/** One turn in this many goes to the leader. */
const LEADER_PERIOD = 3

/**
 * Chooses the nodes of a sequential case. The roles apply if reads are linearizable, and `via`
 * applies if the sessions must share a node. Either way, the target sends a session that may write
 * only to a node that accepts writes.
 */
export function routePlan(plan: Plan, workload: VariedWorkload, turn: number): Plan {
  const { isVerbatim, isCustom, requires } = workload
  const isPlaced =
    plan.via !== undefined || plan.sessions.some(({ node }) => typeof node === 'number')
  if (isVerbatim || isCustom || isPlaced || requires.includes('ducklake-client')) return plan
  if (plan.clients || hasFaultSteps(plan) || usesSecondLogin(plan)) return plan
  // The followers take turns, so the second session is never on the same one as the first.
  const peers = plan.sessions.filter(({ node }) => node === 'peer')
  const ordered = plan.sessions.filter((one) => !peers.includes(one)).toSpliced(1, 0, ...peers)
  const sessions = ordered.map((one, at): SessionSpec => {
    if (!hasRole(one)) return one
    return { ...one, node: (turn + at) % LEADER_PERIOD === 0 ? 'leader' : 'follower' }
  })
  // A plan without any feature is taken for a user's own SQL.
  const features = plan.features.length > 0 ? [...plan.features, ROUTED] : []
  return { ...plan, sessions, via: turn, features }
}

/** Sends every session that has a role through the leader, or through a follower. */
export function setRole(plan: Plan, node: 'leader' | 'follower'): Plan {
  const sessions = plan.sessions.map((one) =>
    hasRole(one) || (one.node === 'peer' && node === 'leader') ? { ...one, node } : one,
  )
  return { ...plan, sessions }
}

function hasRole({ name, node }: SessionSpec): boolean {
  return name !== STORAGE_SESSION && (node === 'leader' || node === 'follower' || node === 'any')
}
