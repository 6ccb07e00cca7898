import {
  buildSchemaScope,
  createWriteGenerator,
  type Dice,
  diceOf,
  drawBooleanExpression,
  drawPredicate,
  drawTypedExpression,
  type Operand,
  reach,
  send,
  wrapInTry,
} from '../../../src/building-blocks.js'
import { sendChange, startDraft, type Table, tryChange, type World, WRITER } from '../world.js'
import { getDomain } from './domains.js'
/**
 * Updates, deletes or inserts a share of a table's rows, whatever its size. These writes respect the
 * constraints, so they do not abort a transaction.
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
  const value = dice.chance(1, 5)
    ? { ...column, sql: 'NULL' }
    : drawTypedExpression(column.type, scope, dice.below(3), dice)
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
  const more =
    !table.keys || dice.chance(1, 2)
      ? ` AND ${drawPredicate(startDraft(world, dice), table.columns)}`
      : ''
  tryChange(world, `DELETE FROM ${table.name} WHERE ${drawRowFilter(table, dice)}${more}`)
}

function drawRowFilter({ keys, rows }: Table, dice: Dice): string {
  const key = keys?.[0] ?? 'i'
  const start = dice.pick([0, dice.below(rows + 1)])
  return !keys || dice.chance(1, 2)
    ? `${key} % ${3 + dice.below(5)} = ${1 + dice.below(2)}`
    : `${key} BETWEEN ${start} AND ${start + dice.below(1 + (rows >> 1))}`
}

const COPIED_KEY_MAX = 15

function insertAgain(world: World, table: Table, dice: Dice): void {
  const { name, keys } = table

  reach(world, 'insert-select')
  const item = ({ sql }: Operand) => (keys?.includes(sql) ? `${sql} + 10000` : sql)
  const source = `SELECT ${table.columns.map(item).join(', ')} FROM ${name}`
  const condition = keys ? `k <= ${1 + dice.below(COPIED_KEY_MAX)}` : drawRowFilter(table, dice)
  sendChange(
    world,
    `INSERT INTO ${name} ${source} WHERE ${condition}${keys ? ' ON CONFLICT DO NOTHING' : ''}`,
  )
  table.rows += keys ? Math.min(table.rows, COPIED_KEY_MAX) : table.rows
}

/** A typical number of rows that one write of the shared generator adds. */
const WRITTEN_ROWS = 4

/** Adds any write of the shared generator, such as an upsert or a MERGE, with the values of this case. */
export function addSharedWrite(world: World, dice: Dice): void {
  const table = dice.pick(world.tables)
  const columns = table.columns.map(({ sql: name, type }) => {
    const domain = getDomain(world, type, dice)
    const allowed =
      name === 'k'
        ? [0, 1, 2, 3, 4].map((at) => String(table.rows + at))
        : domain.literals.map(toText)
    return { name, type: domain.type.sql, allowed, isRequired: !table.changeable.includes(name) }
  })
  // The generator assumes that different texts are different values.
  if (table.columns.some(({ type }) => type === 'nocase')) return
  const given = { name: table.name, columns, keys: table.keys && [table.keys] }
  const write = createWriteGenerator([given], world.context, diceOf(dice.below(2 ** 31))).next()
  // Its deletes often empty the table.
  if (!write || /\b(?:DELETE FROM|TRUNCATE)\b/.test(write.sql)) return
  reach(world, 'any-write')
  send(world.script, WRITER, write)
  table.rows += WRITTEN_ROWS
}

/** Converts a literal to the text that DuckDB casts to the same value. */
function toText(literal: string): string {
  if (literal.startsWith('MAP ')) return literal.slice(4).replaceAll(': ', '=')
  return literal.startsWith("'") ? literal.slice(1, -1).replaceAll("''", "'") : literal
}
