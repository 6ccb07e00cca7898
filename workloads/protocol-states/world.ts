import {
  type Delivery,
  type Dice,
  freshNumber,
  type Statement,
  send,
  statement,
  type WireForm,
  type WorkloadContext,
} from '../../src/building-blocks.js'
import { createPlanState, ORDERED, type PlanState } from '../plan-state.js'

/** The row with key 0 is never deleted. Between two scenarios no transaction is open. */
export function createProtocolPlanState(context: WorkloadContext): PlanState {
  const world = createPlanState(context, { a: 'leader', b: 'follower', c: 'leader' })
  addStatement(world, 'a', 'CREATE TABLE t (k INTEGER PRIMARY KEY, v VARCHAR, n BIGINT)', {
    expect: 'ok',
  })
  addStatement(world, 'a', "INSERT INTO t VALUES (0, 'pinned', 0)", { expect: 'ok' })
  addStatement(world, 'a', 'CREATE SEQUENCE s', { expect: 'ok' })
  return world
}

export function addStatement(
  world: PlanState,
  session: string,
  sql: string,
  more: Partial<Omit<Statement, 'sql'>> = {},
): void {
  send(world.script, session, statement(sql, more))
}

export function generateInsertSql(world: PlanState): string {
  const key = freshNumber(world)
  return `INSERT INTO t VALUES (${key}, 'row ${key}', ${key * 10})`
}

export function readWholeTable(
  world: PlanState,
  session: string,
  more: Pick<Statement, 'protocolTest'> = {},
): void {
  addStatement(world, session, 'SELECT * FROM t ORDER BY k', { compare: ORDERED, ...more })
}

type StatementDelivery = Pick<Statement, 'delivery' | 'wire'>

export function drawProtocolMode({ context }: PlanState, dice: Dice): StatementDelivery {
  const delivery: Delivery = dice.pick(['simple', 'extended', 'prepared', 'pipeline'])
  if (delivery === 'simple') return { delivery }
  const wire: WireForm = {
    ...(delivery !== 'pipeline' && context.supports('portals') && dice.chance(1, 3)
      ? { fetchRows: 1 + dice.below(3) }
      : {}),
    ...(context.supports('binary-results') && dice.chance(1, 3) ? { results: 'binary' } : {}),
  }
  return Object.keys(wire).length > 0 ? { delivery, wire } : { delivery }
}
