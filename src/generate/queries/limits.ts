import type { Dice } from '../dice.js'
import { pickAny, shuffle } from '../swarm.js'
import { RESULT_ROWS_MAX } from './blocks.js'
import { type Draft, drawOrder, recordFeature, shouldUse } from './draft.js'
import type { Operand } from './expressions.js'
/** Draws an expression with a value from 0 to `count`. Without columns, the value is `count`. */
export function drawCount(draft: Draft, count: number, columns: readonly Operand[] = []): string {
  const { dice } = draft
  const column = dice.chance(1, 4)
    ? pickAny(
        dice,
        columns.filter(({ type }) => type === 'i32'),
      )
    : undefined
  if (column) return `coalesce(abs(${column.sql} % ${count + 1}), 0)`
  if (draft.outer.length === 0 && shouldUse(draft, 'subquery', 8)) return `(SELECT ${count})`
  return dice.chance(1, 12) ? `(${count + 1} - 1)` : String(count)
}

/** Draws LIMIT, OFFSET or both, and returns how many of the rows can remain. */
export function drawLimit(draft: Draft, rows: number): { sql: string; rows: number } {
  const { dice, outer } = draft
  recordFeature(draft, 'limit-in-subquery')
  const isLong = rows > RESULT_ROWS_MAX
  const skipped =
    isLong && dice.chance(1, 2)
      ? dice.below(Math.ceil(rows / 2))
      : dice.below(Math.min(3, rows + 1))
  const offset = dice.chance(1, rows > 1 ? 3 : 12) ? ` OFFSET ${drawCount(draft, skipped)}` : ''
  if (offset && dice.chance(1, 5)) return { sql: `${dice.pick(['', ' LIMIT ALL'])}${offset}`, rows }
  // DuckDB rejects percentages in correlated subqueries.
  if (outer.length === 0 && dice.chance(1, 12))
    return { sql: ` LIMIT ${dice.pick([25, 50, 75, 100])} PERCENT${offset}`, rows }
  const count = shouldUse(draft, 'empty', 20)
    ? 0
    : dice.pick([1, 1, 2, 3, 5, 12, ...(isLong ? [60, 2049] : [])])
  const limit = ` LIMIT ${drawCount(draft, count)}`
  return {
    sql: dice.chance(1, 8) ? `${offset}${limit}` : `${limit}${offset}`,
    rows: Math.min(rows, count),
  }
}

/** Sorts by every output column, by name, by position or with ALL. */
export function drawFullOrder(columns: readonly Operand[], dice: Dice): string {
  if (dice.chance(1, 6)) return drawOrder(['ALL'], dice)
  return drawOrder(
    shuffle(
      dice,
      columns.map(({ sql }, at) => (dice.chance(1, 8) ? String(at + 1) : sql)),
    ),
    dice,
  )
}
