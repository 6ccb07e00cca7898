import {
  columnType,
  type Dice,
  drawValue,
  freshNumber,
  literal,
  reach,
  type Statement,
  send,
  statement,
  type WorkloadContext,
} from '../../src/building-blocks.js'
import { createPlanState, type PlanState } from '../plan-state.js'
import { BY_EXPRESSION, drawType, type Table } from './columns.js'

/**
 * The session that sends most statements. One other session is on the same node and has its own
 * named statements.
 */
export const HOME = 'a'

/** The rows of the table have the keys 0 to this. The last row has only NULLs. */
export const KEY_MAX = 7

export interface DeliveryPlanState extends PlanState {
  table: Table
}

export function createDeliveryPlanState(context: WorkloadContext, dice: Dice): DeliveryPlanState {
  const world = createPlanState(context, { [HOME]: 'leader', b: 'follower', c: 'any', d: 'leader' })
  return Object.assign(world, { table: createTable(world, dice) })
}

function drawColumn(world: PlanState, dice: Dice): Table['columns'][number] {
  return { name: `c${freshNumber(world)}`, type: drawType(world, dice).name }
}

function createTable(world: PlanState, dice: Dice): Table {
  const others = Array.from({ length: 3 + dice.below(4) }, () => drawColumn(world, dice))
  const rows = Array.from({ length: KEY_MAX + 1 }, (_, key) => {
    const drawItem = (type: string): string =>
      key < KEY_MAX - 1
        ? literal(drawValue(columnType(type), dice), true)
        : dice.pick((key < KEY_MAX && BY_EXPRESSION[type]) || ['NULL'])
    return `(${[key, ...others.map(({ type }) => drawItem(type))].join(', ')})`
  })
  const definitions = others.map(({ name, type }) => `${name} ${type}`).join(', ')
  send(
    world.script,
    HOME,
    statement(`CREATE TABLE t (k INTEGER PRIMARY KEY, ${definitions})`, { expect: 'ok' }),
  )
  for (const some of [rows.slice(0, -2), rows.slice(-2)])
    send(world.script, HOME, `INSERT INTO t VALUES ${some.join(', ')}`)
  return { name: 't', columns: [{ name: 'k', type: 'INTEGER' }, ...others] }
}

/** Runs DDL on the table, which may change the columns of a statement that is already prepared. */
export function addRandomTableDdl(world: DeliveryPlanState, dice: Dice): void {
  const { table } = world
  const { columns, hasIndex } = table
  // DuckDB cannot alter a table that has an index.
  const change =
    hasIndex || columns.length < 3
      ? 'create-again'
      : dice.pick(['add-column', 'drop-column', 'index', 'create-again'])
  reach(world, `ddl-${change}`)
  const added = drawColumn(world, dice)
  const dropped = dice.pick(columns.slice(1))
  const [sql, changes] = ({
    'add-column': [
      `ALTER TABLE t ADD COLUMN ${added.name} ${added.type}`,
      { columns: [...columns, added] },
    ],
    'drop-column': [
      `ALTER TABLE t DROP COLUMN ${dropped.name}`,
      { columns: columns.filter((one) => one !== dropped) },
    ],
    index: ['CREATE INDEX t_index ON t (k)', { hasIndex: true }],
  }[change] as [string, Partial<Table>]) ?? ['DROP TABLE t']
  addStatement(world, sql)
  world.table = changes ? { ...table, ...changes } : createTable(world, dice)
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
