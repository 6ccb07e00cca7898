import {
  describeCommandSetting,
  type Fault,
  listNeededActions,
  printFault,
} from '../../model/fault-step.js'
import { listFaultActions, type Target, type TargetFacts } from '../../model/target.js'

const ROLES: readonly string[] = ['leader', 'follower']
const GROUPS: readonly string[] = ['majority', 'all']

/** Resolves a step's choice to node names. Empty if no node fits. */
export function chooseNodes(
  choice: string,
  nodes: readonly string[],
  leader: string | undefined,
): readonly string[] {
  if (nodes.includes(choice)) return [choice]
  if (choice === 'all') return nodes
  if (choice === 'majority') return nodes.slice(0, Math.floor(nodes.length / 2) + 1)
  if (choice === 'leader') return nodes.filter((node) => node === leader)
  if (choice === 'follower') return nodes.filter((node) => node !== leader).slice(-1)
  return nodes.filter((_, index) => String(index) === choice)
}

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
  const hasCopy =
    countNodes(target) > 1 && facts.topology?.tables !== 'local' && !GROUPS.includes(node)
  return needed.includes('wipe') && !hasCopy
    ? `${name} would delete data that no other node may have`
    : undefined
}
