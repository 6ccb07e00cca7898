import fc from 'fast-check'
import type { Fault } from '../../core/fault-kinds.js'
import { DAMAGES } from '../../core/node-control.js'
import type { Plan } from '../../core/plan.js'
import type { Capability } from '../../core/profile.js'
import type { Workload, WorkloadContext } from '../../core/workload.js'
import { type Dice, diceOf } from '../dice.js'
import { insertFaults } from './insert-faults.js'
import { attachesLake, insertLakeFaults } from './lake-faults.js'
import { listPersistedObjects } from './persisted-objects.js'
import { drawPositions } from './positions.js'
import { isRepeatable, resolveScenario } from './scenarios.js'

/** Whether a workload's plans run one step at a time, with one login. */
export function acceptsFaultSteps({ programs = [], requires }: Workload): boolean {
  return programs.length === 0 && !requires.includes('second-login')
}

/** DuckDB forgets its attached databases when it restarts. Only replication must bring them back. */
function isAttach(capability: Capability): boolean {
  return capability === 'attach-memory' || capability === 'attach-file'
}

/** On three nodes, three faults of the leader bring a former leader back. */
const SERIES_FAULTS = 3

/** Continues a series. In one of three, the first outage outlasts the compaction of the log. */
function drawSeries(
  first: readonly Fault[],
  scenarios: readonly (readonly Fault[])[],
  dice: Dice,
): readonly Fault[] {
  const faults = [...first]
  while (faults.length < SERIES_FAULTS) faults.push(...dice.pick(scenarios))
  return dice.chance(1, 3) ? faults.toSpliced(1, 0, { action: 'fill-log' }) : faults
}

/** Returns the workload with a series of these scenarios in each plan. */
export function withFaults(workload: Workload, names: readonly string[]): Workload {
  const isClient = workload.requires.includes('ducklake-client')
  const needsReplicas = !isClient && workload.requires.some(isAttach)
  const more: readonly Capability[] = needsReplicas ? ['replicas'] : []
  const addFaults = (given: WorkloadContext, generate: Workload['plan']): fc.Arbitrary<Plan> => {
    const keepsAttached = isClient || given.supports('replicas')
    const supports = (one: Capability): boolean =>
      given.supports(one) && (keepsAttached || !isAttach(one))
    const context = { ...given, supports }
    const scenarios = names.map((name) => resolveScenario(name, context))
    const repeatable = scenarios.filter((_, at) => isRepeatable(names[at] ?? ''))
    // In a DuckLake client, these objects would never reach the server.
    const objects = isClient ? undefined : listPersistedObjects(context.supports)
    return fc.tuple(generate(context), fc.integer()).map(([plan, seed]) => {
      const dice = diceOf(seed)
      const first = dice.pick(scenarios)
      const isSeries = repeatable.includes(first) && !attachesLake(plan)
      const faults = (isSeries ? drawSeries(first, repeatable, dice) : first).map((fault) =>
        fault.action === 'corrupt' ? { ...fault, damage: dice.pick(DAMAGES) } : fault,
      )
      if (attachesLake(plan)) return insertLakeFaults(plan, faults, dice)
      return insertFaults(plan, faults, drawPositions(plan, faults.length, dice), objects)
    })
  }
  const { planAt } = workload
  return {
    ...workload,
    list: undefined,
    firstPlan: undefined,
    requires: [...new Set([...workload.requires, 'multi-session', 'schemas', ...more] as const)],
    plan: (given) => addFaults(given, (context) => workload.plan(context)),
    planAt: planAt && ((given, turn) => addFaults(given, (context) => planAt(context, turn))),
  }
}
