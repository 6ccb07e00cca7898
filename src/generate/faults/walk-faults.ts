import type { Fault } from '../../core/fault-kinds.js'
import { isRepeatable, resolveScenario, SERIES_FAULTS } from '../../core/fault-scenarios.js'
import type { Step } from '../../core/plan.js'
import type { WorkloadContext } from '../../core/workload.js'
import type { Dice } from '../dice.js'
import { buildFaultSteps } from './insert-faults.js'

/**
 * Draws the fault steps that interrupt a walk, which goes on between each two of them. The carrier strikes twice, and its
 * first outage outlasts the compaction of the log, so the snapshot has whatever catalog the walk has left. The other faults
 * strike the leader if the user allows that, so that a former leader returns.
 */
export function drawWalkFaults(
  carrier: string,
  { names, context }: { readonly names: readonly string[]; readonly context: WorkloadContext },
  dice: Dice,
): readonly (readonly Step[])[] {
  const others = names.filter((name) => isRepeatable(name) && name !== carrier)
  const ofLeader = others.filter((name) => name.endsWith('-leader'))
  const later = ofLeader.length > 0 ? ofLeader : others.length > 0 ? others : [carrier]
  const resolve = (name: string): readonly Fault[] => resolveScenario(name, context)
  const series = Array.from({ length: SERIES_FAULTS }, () => resolve(dice.pick(later)))
  // Unlike the leader's faults, this one leaves the sessions their temporary tables.
  const restart = ofLeader.length > 0 ? others.filter((name) => name === 'kill-follower') : []
  const faults = [carrier, carrier, ...restart]
    .flatMap(resolve)
    .concat(series.flat().slice(0, SERIES_FAULTS))
  const groups = faults.flatMap((fault, at): readonly (readonly Fault[])[] =>
    at === 0 ? [[fault, { action: 'fill-log' }]] : [[fault], [{ action: 'start-recovery' }]],
  )
  return [...groups, [{ action: 'use-recovered' } as const]].map((group) =>
    group.flatMap((fault) => buildFaultSteps(fault)),
  )
}
