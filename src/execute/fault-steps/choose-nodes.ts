import type { Fault } from '../../core/fault-kinds.js'
import {
  chooseNodes,
  describeCommandSetting,
  listNeededActions,
  printFault,
} from '../../core/fault-step.js'
import { listFaultActions, type Target, type TargetFacts } from '../../core/target.js'

const ROLES: readonly string[] = ['leader', 'follower']
const GROUPS: readonly string[] = ['majority', 'all']

/** The facts of the cluster that faults hit. For a DuckLake client, that is its catalog. */
export function getClusterFacts({ facts, lake }: Target): TargetFacts {
  return lake?.catalog ?? facts
}

/** The config file may list only some of a cluster's nodes. */
export function countNodes(target: Target): number {
  const { control } = target
  const facts = getClusterFacts(target)
  return Math.max(control?.nodes.length ?? 0, facts.topology?.hasEntry ? 0 : facts.nodes.length)
}

/** Returns why a target cannot take a fault, or why the fault could destroy the only copy of its data. */
export function explainImpossibleFault(fault: Fault, target: Target): string | undefined {
  const { control } = target
  const facts = getClusterFacts(target)
  const needed = listNeededActions(fault)
  const missing = needed.find((action) => !listFaultActions(target)?.has(action))
  const name = `"${printFault(fault)}"`
  if (missing) return `${name} needs the command "${missing}" in ${describeCommandSetting(missing)}`
  if (!control || !('node' in fault)) return undefined
  const { node } = fault
  if (!ROLES.includes(node) && chooseNodes(node, control.nodes, undefined).length === 0)
    return `${name} names no node: choose from ${[...ROLES, ...GROUPS, ...control.nodes].join(', ')}`
  if (target.lake && (fault.action === 'backup' || fault.action === 'corrupt'))
    return `${name} is not available for a DuckLake client: test the catalog with ducklake-metadata`
  if (fault.action === 'corrupt' && node === 'leader')
    return `${name} could spread the damage: choose a follower`
  if ((fault.action === 'backup' || fault.action === 'upgrade') && GROUPS.includes(node))
    return `${name} must name a single node`
  const hasCopy =
    countNodes(target) > 1 && facts.topology?.tables !== 'local' && !GROUPS.includes(node)
  return (needed.includes('wipe') || needed.includes('corrupt')) && !hasCopy
    ? `${name} would delete data that no other node may have`
    : undefined
}
