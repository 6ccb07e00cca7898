import {
  buildSchemaScope,
  type Dice,
  drawBlock,
  drawBooleanExpression,
  drawTypedExpression,
  type Operand,
  RESULT_ROWS_MAX,
  reach,
  wrapInTry,
} from '../../../src/building-blocks.js'
import { sendChange, startDraft, type Table, tryChange, type World } from '../world.js'

export function createViewOrMacro(world: World, dice: Dice): void {
  if (dice.chance(1, 2)) createView(world, dice)
  else createMacro(world, dice)
}

function createView(world: World, dice: Dice): void {
  const block = drawBlock(startDraft(world, dice), 1)
  if (block.rows > RESULT_ROWS_MAX) return
  reach(world, 'view')
  const name = `v${world.views.length}`
  const kind = world.isTemporary ? 'TEMP VIEW' : 'VIEW'
  tryChange(world, `CREATE ${kind} ${name} AS ${block.sql}`)
  const { columns, keys, rows } = block
  world.views.push({ name, columns: [...columns], keys, rows, changeable: [] })
}

const PARAMETERS = ['i32', 'text', 'date', 'i64', 'bool']

function createMacro(world: World, dice: Dice): void {
  reach(world, 'macro')
  const name = `m${world.macros.length}`
  const types = [dice.pick(PARAMETERS), dice.pick(PARAMETERS)]
  const names = types.map((type, at) => ({ sql: `p${at}`, type, hasEdges: false }))
  const returns = dice.pick(['i32', 'text', 'bool', 'date', 'i32[]'])
  const body = wrapInTry(drawTypedExpression(returns, buildSchemaScope(world, names), 2, dice))
  const kind = world.isTemporary ? 'TEMP MACRO' : 'MACRO'
  tryChange(world, `CREATE ${kind} ${name}(p0, p1) AS ${body}`)
  world.macros.push({
    name,
    texts: [`${name}(`, ', ', ')'],
    holes: types,
    returns,
    isWide: false,
    fails: 'never',
  })
}

/**
 * Updates, deletes or inserts rows in a random table, so that queries read more than the result of
 * a single INSERT.
 */
export function addRandomRowChange(world: World, dice: Dice): void {
  const table = dice.pick(world.tables)
  const act = dice.pick([addRandomUpdate, addRandomUpdate, addRandomDelete, insertAgain])
  act(world, table, dice)
}

function addRandomUpdate(world: World, table: Table, dice: Dice): void {
  if (table.changeable.length === 0) return
  const name = dice.pick(table.changeable)
  const at = table.columns.findIndex(({ sql }) => sql === name)
  const column = table.columns[at]
  if (!column) return
  reach(world, 'update')
  const scope = buildSchemaScope(world, table.columns)
  const value = drawTypedExpression(column.type, scope, 2, dice)
  const condition = dice.chance(1, 3)
    ? drawBooleanExpression(scope, 1, dice)
    : drawRowFilter(table, dice)
  tryChange(
    world,
    `UPDATE ${table.name} SET ${column.sql} = ${wrapInTry(value)} WHERE ${condition}`,
  )
  const changed = { ...column, hasEdges: column.hasEdges || value.hasEdges }
  table.columns = table.columns.with(at, changed)
}

function addRandomDelete(world: World, table: Table, dice: Dice): void {
  reach(world, 'delete')
  const more = drawBooleanExpression(buildSchemaScope(world, table.columns), 2, dice)
  tryChange(world, `DELETE FROM ${table.name} WHERE ${drawRowFilter(table, dice)} AND ${more}`)
}

function drawRowFilter({ keys, columns }: Table, dice: Dice): string {
  const key = keys?.[0] ?? columns.find(({ type }) => type === 'i32')?.sql ?? '0'
  return dice.chance(1, 2)
    ? `${key} % ${3 + dice.below(5)} = ${1 + dice.below(2)}`
    : `${key} BETWEEN ${1 + dice.below(5)} AND ${4 + dice.below(5)}`
}

const TABLE_ROWS_MAX = 5000

function insertAgain(world: World, table: Table, dice: Dice): void {
  const { name, keys } = table
  if (table.rows * 2 > TABLE_ROWS_MAX) return
  reach(world, 'insert-select')
  const item = ({ sql }: Operand) => (keys?.includes(sql) ? `${sql} + 10000` : sql)
  const source = `SELECT ${table.columns.map(item).join(', ')} FROM ${name}`
  const condition = keys ? `k <= ${5 + dice.below(10)}` : drawRowFilter(table, dice)
  sendChange(
    world,
    `INSERT INTO ${name} ${source} WHERE ${condition}${keys ? ' ON CONFLICT DO NOTHING' : ''}`,
  )
  table.rows *= 2
}
