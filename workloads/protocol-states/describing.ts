import { anySession, type Dice, freshNumber, reach } from '../../src/building-blocks.js'
import type { PlanState } from '../plan-state.js'
import { addStatement, generateInsertSql, readWholeTable } from './world.js'

const DESCRIBE = { delivery: 'extended', wire: { describeOnly: true } } as const

export function describeSideEffects(world: PlanState, dice: Dice): void {
  const session = anySession(world, dice)
  const writes = [
    () => `${generateInsertSql(world)} RETURNING k, v, n`,
    () => 'UPDATE t SET n = n + 1 RETURNING k, n',
    () => 'DELETE FROM t WHERE k > 0 RETURNING k',
    () => generateInsertSql(world),
    () => `CREATE TABLE d${freshNumber(world)} (i INTEGER)`,
  ]
  reach(world, 'described-write')
  addStatement(world, session, dice.pick(writes)(), { ...DESCRIBE, expect: 'ok' })
  readWholeTable(world, anySession(world, dice))
}

/** Describing nextval() must not advance the sequence, so the following INSERT gets the first value. */
export function describeSequence(world: PlanState, dice: Dice): void {
  const session = anySession(world, dice)
  reach(world, 'described-nextval')
  const name = `s${freshNumber(world)}`
  addStatement(world, session, `CREATE SEQUENCE ${name}`, { expect: 'ok' })
  const insert = `INSERT INTO t (k, n) VALUES (${freshNumber(world)}, nextval('${name}')) RETURNING n`
  addStatement(world, session, insert, { ...DESCRIBE, expect: 'ok' })
  addStatement(world, session, insert, {
    delivery: dice.pick(['simple', 'extended']),
    expect: 'ok',
  })
}

export function describeInTransaction(world: PlanState, dice: Dice): void {
  const session = anySession(world, dice)
  reach(world, 'described-in-transaction')
  addStatement(world, session, 'BEGIN', { expect: 'ok' })
  addStatement(world, session, 'SELECT k, v, n FROM t ORDER BY k', { ...DESCRIBE, expect: 'ok' })
  addStatement(world, session, `${generateInsertSql(world)} RETURNING k`, {
    ...DESCRIBE,
    expect: 'ok',
  })
  addStatement(world, session, 'SELECT no_such_column AS x FROM t', {
    ...DESCRIBE,
    expect: 'binder',
  })
  addStatement(world, session, dice.pick(['COMMIT', 'ROLLBACK']))
  readWholeTable(world, session)
}
