import {
  type Dice,
  type Statement,
  send,
  type TrackedTable,
  type WorkloadContext,
} from '../../src/building-blocks.js'
import { createPlanState, type PlanState } from '../plan-state.js'

/**
 * The session that sends most statements. One other session is on the same node and has its own
 * named statements.
 */
export const HOME = 'a'

export interface DeliveryPlanState extends PlanState {
  table: TrackedTable
  /** The rows of the table have the keys 1 to `rowCount`. */
  rowCount: number
}

export function createDeliveryPlanState(context: WorkloadContext): DeliveryPlanState {
  const table = { name: 't', columns: [] }
  const plan = createPlanState(context, { [HOME]: 'leader', b: 'follower', c: 'any', d: 'leader' })
  return { ...plan, table, rowCount: 0 }
}

export function pickOtherSession(world: DeliveryPlanState, dice: Dice): string {
  return dice.pick(world.script.sessions.filter(({ name }) => name !== HOME)).name
}

export function addStatement(
  world: DeliveryPlanState,
  what: Statement | string,
  session = HOME,
): void {
  send(world.script, session, what)
}

export function reconnectSession(world: DeliveryPlanState, session = HOME): void {
  world.script.steps.push({ kind: 'close', session }, { kind: 'open', session })
}

export function countStepsLeft(world: DeliveryPlanState, reserved = 0): number {
  return world.context.maxSteps - reserved - world.script.steps.length
}
