import { anySession, type Dice, freshNumber, reach } from '../../src/building-blocks.js'
import { ORDERED, type PlanState } from '../plan-state.js'
import { addStatement, drawProtocolMode, generateInsertSql, readWholeTable } from './world.js'

export function abandonPortal(world: PlanState, dice: Dice): void {
  if (!world.context.supports('portals')) return
  const session = anySession(world, dice)
  const inside = dice.chance(1, 2)
  reach(world, inside ? 'abandoned-portal-in-transaction' : 'abandoned-portal')
  const table = `p${freshNumber(world)}`
  const rows = `SELECT i, 'row ' || i AS v FROM generate_series(0, ${2 + dice.below(20)}::BIGINT) AS r(i)`
  addStatement(world, session, `CREATE TABLE ${table} AS ${rows}`, { expect: 'ok' })
  if (inside) addStatement(world, session, 'BEGIN', { expect: 'ok' })
  const read = `SELECT * FROM ${table} ORDER BY i`
  const delivery = dice.pick(['extended', 'prepared'] as const)
  const wire = { fetchRows: 1 + dice.below(2), abandon: true } as const
  addStatement(world, session, read, { delivery, wire, expect: 'ok', compare: ORDERED })
  if (dice.chance(1, 2)) addStatement(world, session, generateInsertSql(world), { expect: 'ok' })
  if (dice.chance(1, 2)) readWholeTable(world, session)
  addTableChangeOrDrop(world, { session, table, dice })
  if (inside) addStatement(world, session, dice.pick(['COMMIT', 'ROLLBACK']), { expect: 'ok' })
  addStatement(world, session, read, { ...drawProtocolMode(world, dice), compare: ORDERED })
}

function addTableChangeOrDrop(world: PlanState, place: PortalContext): void {
  const { session, table, dice } = place
  const change = dice.pick([
    `ALTER TABLE ${table} ADD COLUMN extra INTEGER DEFAULT 7`,
    `DROP TABLE ${table}`,
    `DELETE FROM ${table} WHERE i > 0`,
  ])
  addStatement(world, session, change, { expect: 'ok' })
}

interface PortalContext {
  readonly session: string
  readonly table: string
  readonly dice: Dice
}

export function addPagedReadInTransaction(world: PlanState, dice: Dice): void {
  if (!world.context.supports('portals')) return
  const session = anySession(world, dice)
  reach(world, 'pages-in-transaction')
  addStatement(world, session, 'BEGIN', { expect: 'ok' })
  addStatement(world, session, generateInsertSql(world), { expect: 'ok' })
  const delivery = dice.pick(['extended', 'prepared'] as const)
  const wire = { fetchRows: dice.pick([1, 2, 1000]) }
  addStatement(world, session, 'SELECT * FROM t ORDER BY k', { delivery, wire, compare: ORDERED })
  addStatement(world, session, generateInsertSql(world), { expect: 'ok' })
  addStatement(world, session, 'SELECT * FROM t ORDER BY k', { delivery, wire, compare: ORDERED })
  addStatement(world, session, dice.pick(['COMMIT', 'ROLLBACK']), { expect: 'ok' })
}
