import {
  drawCell,
  getValue,
  isInteger,
  listTables,
  literal,
  printTable,
  type WriteColumn,
} from '../../src/building-blocks.js'
import { COMPACTION } from './maintenance.js'
import { addBookmark, listHistoryReads, READS } from './reads.js'
import { type Actions, emitStatement, type LakeTurn, runAction } from './state.js'

/** The hot rows have numbers from here on, which few other writes use. */
const FIRST_NUMBER = 200
const ROW_COUNT = 40
/** On both sides of the inlining limits 2 and 10, so inlined changes and delete files alternate. */
const WRITE_SIZES = [1, 1, 2, 3, 10, 11, 14]
const WRITES_PER_ACTION = 2

/**
 * Writes again and again to rows that one INSERT has put into the same file or partition, with flushes,
 * compactions and `alters` in between. Independent random writes seldom meet there.
 */
export function changeHotRows(first: LakeTurn, alters: Actions): void {
  const { world, dice } = first
  const hot = listTables(first).find(({ id }) => id === world.hotTableId)
  const turn = { ...first, table: hot ?? first.table }
  const counter = turn.table.columns.find(isInteger)
  if (!counter) return
  world.hotTableId = turn.table.id
  if (!hot) insertRows(turn, counter, [FIRST_NUMBER, FIRST_NUMBER + ROW_COUNT - 1])
  const historyReads = listHistoryReads(world)
  for (let left = WRITES_PER_ACTION; left > 0; left -= 1) {
    const size = dice.pick(WRITE_SIZES)
    const start = FIRST_NUMBER + dice.below(ROW_COUNT - size + 1)
    dice.pick([insertRows, updateRows, deleteRows, deleteRows])(turn, counter, [
      start,
      start + size - 1,
    ])
    if (historyReads.length > 0) addBookmark(turn)
  }
  // DuckLake merges successive deletes from one file, so check that each still belongs to its own snapshot.
  for (const name of historyReads) runAction(READS, name, turn)
  const canCompact = world.open.size === 0 || world.enabled.has('compaction-in-transaction')
  if (dice.chance(1, 4)) runAction(alters, dice.pick(Object.keys(alters)), turn)
  else if (canCompact && dice.chance(2, 3))
    runAction(COMPACTION, dice.pick(['flush', ...Object.keys(COMPACTION)]), turn)
  emitStatement(turn, `SELECT * FROM ${printTable(turn.table)}`)
}

/** The first and last number of the rows to write. */
type Bounds = readonly [first: number, last: number]

/** The other columns always get the same values, which keeps the rows in one of their partitions. */
function insertRows(turn: LakeTurn, counter: WriteColumn, bounds: Bounds): void {
  const items = turn.table.columns.map(
    (column) =>
      `${column === counter ? 'i' : literal(getValue(turn, column, 1), true)} AS ${column.name}`,
  )
  emitStatement(
    turn,
    `INSERT INTO ${printTable(turn.table)} BY NAME SELECT ${items.join(', ')} FROM generate_series(${bounds.join(', ')}) AS r(i)`,
  )
}

function updateRows(turn: LakeTurn, counter: WriteColumn, bounds: Bounds): void {
  const column = turn.dice.pick(turn.table.columns)
  const value = column === counter ? `${counter.name} + 1` : literal(drawCell(turn, column), true)
  emitStatement(
    turn,
    `UPDATE ${printTable(turn.table)} SET ${column.name} = ${value} WHERE ${counter.name} BETWEEN ${bounds.join(' AND ')}`,
  )
}

function deleteRows(turn: LakeTurn, counter: WriteColumn, bounds: Bounds): void {
  emitStatement(
    turn,
    `DELETE FROM ${printTable(turn.table)} WHERE ${counter.name} BETWEEN ${bounds.join(' AND ')}`,
  )
}
