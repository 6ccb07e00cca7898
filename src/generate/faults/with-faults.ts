import fc from 'fast-check'
import { DAMAGES } from '../../core/node-control.js'
import type { Capability } from '../../core/profile.js'
import type { Workload } from '../../core/workload.js'
import { diceOf } from '../dice.js'
import { insertFaults } from './insert-faults.js'
import { attachesLake, insertLakeFaults } from './lake-faults.js'
import { listPersistedObjects } from './persisted-objects.js'
import { drawPositions } from './positions.js'
import { resolveScenario } from './scenarios.js'

/** Whether a workload's plans run one step at a time, with one login. */
export function acceptsFaultSteps({ programs = [], requires }: Workload): boolean {
  return programs.length === 0 && !requires.includes('second-login')
}

/** DuckDB forgets its attached databases when it restarts. Only replication must bring them back. */
function isAttach(capability: Capability): boolean {
  return capability === 'attach-memory' || capability === 'attach-file'
}

/** Returns the workload with one of these scenarios in each plan. */
export function withFaults(workload: Workload, names: readonly string[]): Workload {
  const isClient = workload.requires.includes('ducklake-client')
  const needsReplicas = !isClient && workload.requires.some(isAttach)
  const more: readonly Capability[] = needsReplicas ? ['replicas'] : []
  return {
    ...workload,
    requires: [...new Set([...workload.requires, 'multi-session', 'schemas', ...more] as const)],
    plan: (given) => {
      const keepsAttached = isClient || given.supports('replicas')
      const supports = (one: Capability): boolean =>
        given.supports(one) && (keepsAttached || !isAttach(one))
      const context = { ...given, supports }
      const scenarios = names.map((name) => resolveScenario(name, context))
      // In a DuckLake client, these objects would never reach the server.
      const objects = isClient ? undefined : listPersistedObjects(context.supports)
      return fc.tuple(workload.plan(context), fc.integer()).map(([plan, seed]) => {
        const dice = diceOf(seed)
        const faults = dice
          .pick(scenarios)
          .map((fault) =>
            fault.action === 'corrupt' ? { ...fault, damage: dice.pick(DAMAGES) } : fault,
          )
        if (attachesLake(plan)) return insertLakeFaults(plan, faults, dice)
        return insertFaults(plan, faults, drawPositions(plan, faults.length, dice), objects)
      })
    },
  }
}
