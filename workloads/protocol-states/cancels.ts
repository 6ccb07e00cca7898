import { anySession, type Dice, reach } from '../../src/building-blocks.js'
import type { PlanState } from '../plan-state.js'
import { addStatement, drawProtocolMode, generateInsertSql, readWholeTable } from './world.js'

const CANCEL_AFTER_MS = 50

/**
 * 20,000 recursion steps take about a second. Inside a transaction the query is shorter, because a
 * node that misses the cancel has to finish it.
 */
const longQuery = (steps: number): string =>
  `WITH RECURSIVE r(n) AS (SELECT 0 UNION ALL SELECT n + 1 FROM r WHERE n < ${steps}) SELECT count(*) AS c FROM r`
const STEPS = 40_000
const STEPS_INSIDE = 8_000

export function addRunningQueryCancel(world: PlanState, dice: Dice): void {
  if (!world.context.supports('cancel')) return
  const session = anySession(world, dice)
  const inside = dice.chance(1, 2)
  reach(world, inside ? 'cancel-in-transaction' : 'cancel-running')
  if (inside) addStatement(world, session, 'BEGIN', { expect: 'ok' })
  if (inside) addStatement(world, session, generateInsertSql(world), { expect: 'ok' })
  const delivery = dice.pick(['simple', 'extended', 'prepared'] as const)
  const wire = { cancelAfterMs: CANCEL_AFTER_MS }
  addStatement(world, session, longQuery(inside ? STEPS_INSIDE : STEPS), {
    delivery,
    wire,
    expect: 'interrupt',
  })
  if (inside) addStatement(world, session, 'ROLLBACK', { expect: 'ok' })
  readWholeTable(world, session)
}

/** A cancel request for an idle session must affect neither its transaction nor its next statement. */
export function addIdleSessionCancel(world: PlanState, dice: Dice): void {
  if (!world.context.supports('cancel')) return
  const session = anySession(world, dice)
  const inside = dice.chance(1, 2)
  reach(world, inside ? 'cancel-idle-in-transaction' : 'cancel-idle')
  if (inside) addStatement(world, session, 'BEGIN', { expect: 'ok' })
  if (inside) addStatement(world, session, generateInsertSql(world), { expect: 'ok' })
  world.script.steps.push({ kind: 'cancel', session })
  addStatement(world, session, 'SELECT 1 AS one', {
    ...drawProtocolMode(world, dice),
    expect: 'ok',
  })
  if (inside) addStatement(world, session, 'COMMIT', { expect: 'ok' })
  readWholeTable(world, session)
}
