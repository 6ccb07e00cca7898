import {
  drawExpression,
  literal,
  pickSome,
  printSql,
  type WalkColumn,
} from '../../src/building-blocks.js'
import { type Actions, emitStatement, type LakeTurn } from './state.js'
export const LAYOUTS: Actions = {
  partition: (turn) => setLayout(turn, 'PARTITIONED BY', drawPartitionKey),
  sort: (turn) => setLayout(turn, 'SORTED BY', drawSortKey),
}

function setLayout(
  turn: LakeTurn,
  layout: string,
  drawKey: (turn: LakeTurn, column: WalkColumn) => string,
): void {
  const { table, dice } = turn
  const scalars = table.columns.filter(({ type }) => !/STRUCT|MAP|\[/.test(type))
  const keys = pickSome(dice, scalars, dice.pick([1, 2])).map((column) => drawKey(turn, column))
  const isReset = keys.length === 0 || dice.chance(1, 6)
  emitStatement(
    turn,
    `ALTER TABLE ${table.name} ${isReset ? `RESET ${layout}` : `SET ${layout} (${keys.join(', ')})`}`,
  )
}

/** DuckLake accepts only a column or one of these transforms. */
function drawPartitionKey({ dice }: LakeTurn, { name, type }: WalkColumn): string {
  if (/^(?:DATE|TIMESTAMP)/.test(type) && dice.chance(3, 4))
    return pickSome(dice, ['year', 'month', 'day', 'hour'], 2)
      .map((part) => `${part}(${name})`)
      .join(', ')
  // Partitioning by an integer itself often makes one file per row, which is slow.
  return dice.chance(/INT/.test(type) ? 3 : 1, 4) ? `bucket(${2 + dice.below(3)}, ${name})` : name
}

function drawSortKey(turn: LakeTurn, column: WalkColumn): string {
  const { table, dice } = turn
  const computed = dice.chance(2, 3)
    ? printSql(drawExpression(turn, column.type, table.columns), (value) => literal(value, true))
    : `${column.name} IS NULL`
  return `${dice.chance(1, 2) ? column.name : `(${computed})`}${dice.pick(['', ' ASC', ' DESC'])}${dice.pick(['', ' NULLS FIRST', ' NULLS LAST'])}`
}
