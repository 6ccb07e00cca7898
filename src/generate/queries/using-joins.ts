import { pickAny, pickSome } from '../swarm.js'
import { drawWhere } from './conditions.js'
import {
  type Block,
  type Draft,
  generateUniqueAlias,
  type Relation,
  recordFeature,
  selectFrom,
  shouldUse,
} from './draft.js'
import { isExact } from './functions/types.js'
import { drawPeer } from './operands.js'
import { addAlias, drawSource, LARGE_ROWS_MAX } from './relations.js'
import { drawSelectOver } from './select.js'

const KINDS = ['', 'LEFT ', 'RIGHT ', 'FULL ', 'FULL ', 'SEMI ', 'ANTI ']

/** Draws a chain of USING and NATURAL joins, and reads both the merged column and those of the sides. */
export function drawUsingJoin(draft: Draft, depth: number): Block {
  const { dice } = draft
  const source = drawSource(draft, depth - 1)
  const key = pickAny(
    dice,
    source.columns.filter((column) => isExact(column) && column.type !== 'json'),
  )
  if (!key) return drawSelectOver(draft, source, 0)
  const merged = { ...key, sql: `u${generateUniqueAlias(draft)}`, hasEdges: true }
  const rename = (from: Relation, at: number): Relation => {
    const other = dice.pick(from.columns)
    const sql = `(SELECT ${drawPeer(draft, key, from.columns).sql} AS ${merged.sql}, ${other.sql} AS p${at} FROM ${from.sql})`
    return addAlias(draft, sql, {
      columns: [merged, { ...other, sql: `p${at}` }],
      keys: undefined,
      rows: from.rows + 1,
    })
  }
  let { sql, columns, rows } = rename(source, 0)
  for (let at = dice.pick([1, 1, 2]); at > 0; at -= 1) {
    const right = rename(drawSource(draft, 0), at)
    if (rows * right.rows > LARGE_ROWS_MAX) break
    const isAsOf = shouldUse(draft, 'asof-join', 3)
    const kind = dice.pick(isAsOf ? ['ASOF ', 'ASOF LEFT '] : KINDS)
    const isNatural = !isAsOf && dice.chance(1, 3)
    recordFeature(draft, isNatural ? 'join-natural' : 'join-using')
    sql += isNatural
      ? ` NATURAL ${kind}JOIN ${right.sql}`
      : ` ${kind}JOIN ${right.sql} USING (${merged.sql})`
    // ASOF picks any of the rows with the same key.
    if (!/SEMI|ANTI/.test(kind)) columns = [...columns, ...right.columns.slice(0, isAsOf ? 1 : 2)]
    rows *= right.rows
  }
  const from = { sql, columns: [merged, ...columns], keys: undefined, rows }
  return selectFrom(
    [merged, ...pickSome(dice, columns)],
    `${sql}${drawWhere(draft, from, 0)}`,
    rows,
  )
}
