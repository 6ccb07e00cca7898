import { type FaultState, findUndo } from '../core/node-control.js'
import { escapeInvisible } from './visible.js'

/** Returns the faults whose last logged state is not "repaired". */
export function listUnrepaired(states: readonly FaultState[]): readonly FaultState[] {
  const latest = new Map(states.map((one) => [`${findUndo(one.action)} ${one.node}`, one]))
  return [...latest.values()].filter(({ isRepaired }) => !isRepaired)
}

/** Example: `n1 may still be affected by "pause"`. */
export function formatUnrepaired({ action, node }: FaultState): string {
  return escapeInvisible(`${node} may still be affected by "${action}"`)
}

/** Names the repair command without its text, which reports do not store. */
export function formatRepair({ action, node }: FaultState): string {
  return escapeInvisible(`run your "${findUndo(action)}" command for ${node}`)
}
