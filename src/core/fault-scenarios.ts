import { UsageError } from './errors.js'
import type { Fault, NodeFaultName } from './fault-kinds.js'
import { describeCommandSetting, listNeededActions } from './fault-step.js'
import type { WorkloadContext } from './workload.js'

/** Lists the faults of a scenario in order. Each ends before the next begins. */
type Scenario = (nodeCount: number) => readonly Fault[]

const once =
  (action: NodeFaultName, node: string): Scenario =>
  () => [{ action, node }]

const onEachNode =
  (action: NodeFaultName): Scenario =>
  (length) =>
    Array.from({ length }, (_, index) => ({ action, node: String(index) }))

/** The values of `--faults` that can be steps of a sequential case. The failover workload runs them under load. */
export const STEP_SCENARIOS: ReadonlyMap<string, Scenario> = new Map<string, Scenario>([
  ['kill-leader', once('kill', 'leader')],
  ['kill-follower', once('kill', 'follower')],
  ['kill-majority', once('kill', 'majority')],
  ['kill-all', once('kill', 'all')],
  ['pause-leader', once('pause', 'leader')],
  ['pause-follower', once('pause', 'follower')],
  ['isolate-leader', once('isolate', 'leader')],
  ['isolate-follower', once('isolate', 'follower')],
  ['rebuild-leader', once('rebuild', 'leader')],
  ['rebuild-follower', once('rebuild', 'follower')],
  ['rolling-restart', onEachNode('drain')],
  ['rolling-upgrade', onEachNode('upgrade')],
  ['corrupt-follower', once('corrupt', 'follower')],
  ['backup-restore', once('backup', 'leader')],
  ['coordinator-loss', () => [{ action: 'kill-in-commit' }]],
  ['storage-outage', () => [{ action: 'storage-outage' }]],
])

/** The faults of a sequential case. On three nodes, three faults of the leader bring a former leader back. */
export const SERIES_FAULTS = 3

const REPEATABLE_ACTIONS: readonly Fault['action'][] = [
  'kill',
  'drain',
  'pause',
  'isolate',
  'rebuild',
]

/** Whether a scenario can be a part of a series. Each of the others gets a case of its own. */
export function isRepeatable(name: string): boolean {
  return (
    STEP_SCENARIOS.get(name)?.(1).every(({ action }) => REPEATABLE_ACTIONS.includes(action)) ===
    true
  )
}

/** Throws UsageError if the scenario does not exist, or if the target lacks one of its commands. */
export function resolveScenario(
  name: string,
  { nodeActions, nodeCount = 1 }: Pick<WorkloadContext, 'nodeActions' | 'nodeCount'>,
): readonly Fault[] {
  const faults = STEP_SCENARIOS.get(name)?.(nodeCount)
  if (!faults)
    throw new UsageError(
      `there is no fault "${name}" for sequential cases`,
      `choose from ${[...STEP_SCENARIOS.keys()].join(', ')}; the failover workload has others`,
    )
  const missing = faults.flatMap(listNeededActions).find((action) => !nodeActions?.has(action))
  if (missing === undefined) return faults
  throw new UsageError(
    `the fault "${name}" is not available for this target`,
    `it needs "${missing}" in ${describeCommandSetting(missing)}; see docs/reference/faults.md`,
  )
}
