import {
  assert,
  chooseNodes,
  type Fault,
  listNeededActions,
  STEP_SCENARIOS,
} from '../../src/building-blocks.js'
import type { ClientRoutine } from '../attach-storm/at-once/client-routines.js'
import {
  applyNodeAction,
  type FaultSchedule,
  findLeaderName,
  listNodes,
  repairCluster,
  type ScheduleCall,
  waitForTakeover,
  waitForWrites,
} from './routines.js'

type NodeFault = Extract<Fault, { node: string }>

const NEEDS_FOLLOWER: readonly string[] = ['leader', 'follower', 'majority']

/** Injects a scenario's faults while clients write. It stops at the first failure, so that a bad upgrade does not reach every node. */
export function scheduleScenario(name: string): FaultSchedule {
  const scenario = STEP_SCENARIOS.get(name)
  assert(scenario !== undefined, `there is no scenario ${name}`)
  const listFaults = (nodeCount: number) => scenario(nodeCount).filter((one) => 'node' in one)
  return {
    needs: listFaults(1).flatMap(listNeededActions),
    needsFollower: listFaults(1).some(({ node }) => NEEDS_FOLLOWER.includes(node)),
    run: function* (call) {
      yield* waitForWrites(call.before)
      // Without nodes, the first action fails and reports that.
      for (const fault of listFaults((yield* listNodes()).length || 1))
        if (!(yield* injectAndRepair(fault, call))) return false
      return true
    },
  }
}

/** Returns false if a command fails or the cluster does not recover. */
export function* injectAndRepair(
  fault: NodeFault,
  { between, duringOutage, onRepaired, node = fault.node }: ScheduleCall,
): ClientRoutine<boolean> {
  const nodes = yield* listNodes()
  const names = nodes.map(({ name }) => name)
  const leader = findLeaderName(nodes)
  // If no node fits, the action fails and reports that.
  const [first = node, ...others] = chooseNodes(node, names, leader)
  const chosen = [first, ...others]
  const isRestart = fault.action === 'drain' || fault.action === 'upgrade'
  yield { kind: 'until', writes: 'sent', count: 1 }
  let isServing: boolean | undefined
  for (const [at, action] of listNeededActions(fault).entries()) {
    // If no other node has taken over, a wipe could destroy the only current copy.
    if (isServing === false) break
    for (const name of chosen) if (!(yield* applyNodeAction(action, name))) return false
    if (at > 0 || isRestart) continue
    if (node === 'leader' || node === leader) isServing = yield* waitForTakeover(first, between)
    // The config file may list only some of the nodes, so a follower always counts as a minority before a wipe.
    else if (chosen.length * 2 < names.length || fault.action === 'rebuild')
      isServing = yield* waitForWrites(between)
  }
  const isIntact =
    isServing !== false &&
    (!duringOutage || (yield* duringOutage({ nodes: chosen, isServing: isServing === true })))
  return (yield* repairCluster(between, onRepaired)) && isIntact
}
