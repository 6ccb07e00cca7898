import type { Dice } from '../../src/building-blocks.js'
import { drawLiteral, type LakeColumn, printType } from './column-types.js'
import { drawFilter, drawKey, drawKeyFilter } from './filters.js'
import {
  type Actions,
  emitStatement,
  qualifyTableName,
  shouldUseFeature,
  type Turn,
} from './state.js'

/** By default, the client writes more than ten rows to a data file. The largest count exceeds one vector. */
const MANY_ROWS = [11, 12, 30, 40, 40, 60, 60, 90]
const LARGE_ROWS = 2100

export const INSERTS: Actions = {
  'insert-few': (turn) => {
    const { table, dice } = turn
    const isPartial = dice.chance(1, 3)
    const columns = table.columns.filter(
      ({ name }) => !isPartial || name === 'k' || dice.chance(1, 2),
    )
    const rows = Array.from({ length: 1 + dice.below(4) }, () =>
      drawRow(columns, `${drawKey(dice)}`, dice),
    )
    const names = isPartial ? ` (${columns.map(({ name }) => name).join(', ')})` : ''
    emitStatement(turn, `INSERT INTO ${qualifyTableName(table)}${names} VALUES ${rows.join(', ')}`)
  },
  'insert-many': (turn) =>
    emitStatement(turn, `INSERT INTO ${qualifyTableName(turn.table)} ${selectManyRows(turn)}`),
}

export const MODIFICATIONS: Actions = {
  delete: (turn) =>
    emitStatement(turn, `DELETE FROM ${qualifyTableName(turn.table)} WHERE ${drawCondition(turn)}`),
  update: (turn) =>
    emitStatement(
      turn,
      `UPDATE ${qualifyTableName(turn.table)} SET ${drawAssignment(turn)} WHERE ${drawCondition(turn)}`,
    ),
}

export const RARE_WRITES: Actions = {
  'delete-all': (turn) =>
    emitStatement(
      turn,
      `${turn.dice.pick(['DELETE FROM', 'TRUNCATE'])} ${qualifyTableName(turn.table)}`,
    ),
  'insert-select': (turn) => {
    const name = qualifyTableName(turn.table)
    emitStatement(turn, `INSERT INTO ${name} SELECT * FROM ${name} WHERE k = ${drawKey(turn.dice)}`)
  },
  merge: (turn) => {
    const { table, dice } = turn
    const first = drawKey(dice)
    const source = `range(${first}, ${first + dice.pick([1, 3, 15])}) s(i)`
    const matched = `WHEN MATCHED THEN ${dice.pick(['DELETE', `UPDATE SET ${drawAssignment(turn)}`])}`
    const missing = `WHEN NOT MATCHED THEN INSERT VALUES ${drawRow(table.columns, 'i', dice)}`
    const branches = dice.pick([matched, missing, `${matched} ${missing}`, `${matched} ${missing}`])
    emitStatement(
      turn,
      `MERGE INTO ${qualifyTableName(table)} USING ${source} ON k = i ${branches}`,
    )
  },
}

export function selectManyRows(turn: Turn): string {
  const { table, dice } = turn
  const isLarge = dice.chance(1, 4) && shouldUseFeature(turn, 'insert-large')
  const values = table.columns.map((column) => {
    const draw = (): string => `CAST(${drawLiteral(column, dice)} AS ${printType(column.type)})`
    if (column.name === 'k') return `${isLarge ? '(i % 40)' : 'i'}::INTEGER AS k`
    if (dice.chance(1, 3)) return `${draw()} AS ${column.name}`
    return `CASE WHEN i % ${2 + dice.below(3)} = 0 THEN ${draw()} ELSE ${draw()} END AS ${column.name}`
  })
  return `SELECT ${values.join(', ')} FROM range(${isLarge ? LARGE_ROWS : dice.pick(MANY_ROWS)}) r(i)`
}

function drawRow(columns: readonly LakeColumn[], key: string, dice: Dice): string {
  return `(${columns.map((column) => (column.name === 'k' ? key : drawLiteral(column, dice))).join(', ')})`
}

function drawAssignment({ table, dice }: Turn): string {
  const column = dice.pick(table.columns)
  return `${column.name} = ${column.name === 'k' ? 'k + 1' : drawLiteral(column, dice)}`
}

function drawCondition({ table, dice }: Turn): string {
  return dice.chance(1, 6) ? drawFilter(table, dice) : drawKeyFilter(dice)
}
