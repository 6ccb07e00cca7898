import {
  type Dice,
  type NodeChoice,
  newScript,
  type Script,
  transactionOf,
  type WorkloadContext,
} from '../src/building-blocks.js'

/** The state of a plan under construction. Most workloads extend it. */
export interface PlanState {
  readonly script: Script
  readonly context: WorkloadContext
  /** The next number for a key or a name. No number is used twice. */
  nextNumber: number
}

export function createPlanState(
  context: WorkloadContext,
  nodes: Readonly<Record<string, NodeChoice>>,
): PlanState {
  const sessions = Object.entries(nodes).map(([name, node]) => ({ name, node }))
  return { script: newScript(sessions), context, nextNumber: 1 }
}

export function areAllSessionsIdle({ script }: PlanState): boolean {
  return script.sessions.every(({ name }) => transactionOf(script, name) === 'idle')
}

export function pickMatchingSession(
  { script }: PlanState,
  dice: Dice,
  states: readonly string[] = ['idle', 'open'],
  fits: (session: string) => boolean = () => true,
): string | undefined {
  const names = script.sessions.map(({ name }) => name)
  const fit = names.filter((name) => states.includes(transactionOf(script, name)) && fits(name))
  return fit.length === 0 ? undefined : dice.pick(fit)
}

export { ANY_ORDER, ONE_ROW, ORDERED } from '../src/building-blocks.js'
