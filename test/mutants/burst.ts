import type { Plan } from '../../src/core/plan.js'
import { planOf } from '../../src/generate/sample.js'
import { attachStormWithSessions } from '../../workloads/attach-storm/at-once/concurrent-storm.js'

const SESSIONS = 6

export const PROGRAMS = new Map(attachStormWithSessions.programs?.map((one) => [one.name, one]))

/**
 * Returns an attach-storm plan in which all sessions start together, so that they run the same
 * steps concurrently.
 */
export function burst(): Plan {
  const clients = { writers: undefined, commits: undefined, sessions: SESSIONS }
  const context = { supports: () => true, maxSteps: 80, clients }
  for (let seed = 0n; ; seed += 1n) {
    const plan = planOf(attachStormWithSessions, context, seed)
    if (plan.features.includes('burst')) return plan
  }
}
