import { anySession, type Dice, freshNumber, reach } from '../../src/building-blocks.js'
import { ORDERED, type PlanState } from '../plan-state.js'
import { addStatement } from './world.js'

const NAMED = { delivery: 'prepared' } as const

export function addPreparedRerunAfterError(world: PlanState, dice: Dice): void {
  const session = anySession(world, dice)
  reach(world, 'named-after-error')
  const table = addPopulatedTable(world, session, "(1, '10'), (2, 'x')")
  const read = `SELECT i, v::INTEGER AS n FROM ${table} ORDER BY i`
  addStatement(world, session, read, { ...NAMED, expect: 'conversion' })
  addStatement(world, session, `UPDATE ${table} SET v = '20' WHERE i = 2`, { expect: 'ok' })
  addStatement(world, session, read, { ...NAMED, expect: 'ok', compare: ORDERED })
}

export function addPreparedRerunWithNewParams(world: PlanState, dice: Dice): void {
  const session = anySession(world, dice)
  reach(world, 'named-other-parameters')
  const insert = 'INSERT INTO t (k, v) VALUES ($1::INTEGER, $2::VARCHAR) RETURNING k, v'
  const row = (key: number) => [
    { type: 'INTEGER', text: String(key) },
    { type: 'VARCHAR', text: `named ${key}` },
  ]
  const [one, other] = [freshNumber(world), freshNumber(world)]
  addStatement(world, session, insert, { ...NAMED, params: row(one), expect: 'ok' })
  addStatement(world, session, insert, { ...NAMED, params: row(one), expect: 'constraint' })
  addStatement(world, session, insert, { ...NAMED, params: row(other), expect: 'ok' })
}

/**
 * Reruns a named statement after writes. The written key is a new maximum, so a query plan cached
 * with the old statistics would miss it.
 */
export function addPreparedRerunAfterWrite(world: PlanState, dice: Dice): void {
  const session = anySession(world, dice)
  reach(world, 'named-after-write')
  const table = addPopulatedTable(world, session, "(1, 'one'), (2, 'two')")
  const key = 100 + dice.below(100)
  const read = dice.pick([
    `SELECT count(*) AS c FROM ${table} WHERE i = ${key}`,
    `SELECT i, v FROM ${table} WHERE i >= ${key}`,
    `SELECT max(i) AS i_max FROM ${table}`,
  ])
  const writes = [
    `INSERT INTO ${table} VALUES (${key}, 'new')`,
    `UPDATE ${table} SET v = 'changed' WHERE i = ${key}`,
    `DELETE FROM ${table} WHERE i = ${key}`,
  ]
  addStatement(world, session, read, { ...NAMED, expect: 'ok' })
  for (const write of writes.slice(0, 1 + dice.below(writes.length))) {
    addStatement(world, anySession(world, dice), write, { expect: 'ok' })
    addStatement(world, session, read, { ...NAMED, expect: 'ok' })
  }
}

export function addPreparedRerunAfterDdl(world: PlanState, dice: Dice): void {
  const session = anySession(world, dice)
  reach(world, 'named-after-change')
  const table = addPopulatedTable(world, session, "(1, 'one')")
  const read = `SELECT * FROM ${table} ORDER BY i`
  addStatement(world, session, read, { ...NAMED, expect: 'ok', compare: ORDERED })
  const other = anySession(world, dice)
  addStatement(world, other, `ALTER TABLE ${table} ADD COLUMN d DATE`, { expect: 'ok' })
  addStatement(world, session, read, { ...NAMED, compare: ORDERED })
  addStatement(world, other, `DROP TABLE ${table}`, { expect: 'ok' })
  addStatement(world, session, read, { ...NAMED, expect: 'catalog' })
  addStatement(world, other, `CREATE TABLE ${table} (i DECIMAL(9,2))`, { expect: 'ok' })
  addStatement(world, other, `INSERT INTO ${table} VALUES (1.5)`, { expect: 'ok' })
  addStatement(world, session, read, { ...NAMED, compare: ORDERED })
}

export function addPrepareBeforeTableExists(world: PlanState, dice: Dice): void {
  const session = anySession(world, dice)
  reach(world, 'named-too-early')
  const name = `e${freshNumber(world)}`
  const read = `SELECT i FROM ${name}`
  addStatement(world, session, read, { ...NAMED, expect: 'catalog' })
  addStatement(world, session, `CREATE TABLE ${name} AS SELECT 42 AS i`, { expect: 'ok' })
  addStatement(world, session, read, { ...NAMED, expect: 'ok' })
}

/** Uses two sessions on one node. Drivers number their statements, so both sessions use the same names. */
export function addPreparedInTwoSessions(world: PlanState): void {
  if (!world.context.supports('multi-session')) return
  reach(world, 'named-in-two-sessions')
  const reads = ['a', 'c', 'a', 'c'].map((session) => {
    const number = freshNumber(world)
    return { session, read: `SELECT ${number} AS number_${number}` }
  })
  for (const { session, read } of [...reads, ...reads]) {
    addStatement(world, session, read, { ...NAMED, expect: 'ok' })
  }
}

function addPopulatedTable(world: PlanState, session: string, rows: string): string {
  const name = `n${freshNumber(world)}`
  addStatement(world, session, `CREATE TABLE ${name} (i INTEGER, v VARCHAR)`, { expect: 'ok' })
  addStatement(world, session, `INSERT INTO ${name} VALUES ${rows}`, { expect: 'ok' })
  return name
}
