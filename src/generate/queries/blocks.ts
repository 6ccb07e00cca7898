import {
  type Block,
  canNest,
  type Draft,
  drawOrder,
  generateUniqueAlias,
  recordFeature,
  shouldUse,
} from './draft.js'
import { isExact } from './functions/types.js'
import { drawPivot, drawRecursion, drawUnnest, drawUnpivot } from './reshape.js'
import { drawLimit, drawProjection, drawSelect } from './select.js'

/** The most rows that a query without an aggregate returns. */
export const RESULT_ROWS_MAX = 200

/** Draws any query. `depth` is the number of levels that may be nested in it. */
export function drawBlock(draft: Draft, depth: number): Block {
  if (canNest(draft, depth) && shouldUse(draft, 'cte', 4)) return drawWith(draft, depth)
  if (shouldUse(draft, 'recursion', 12)) return drawRecursion(draft, depth)
  return drawBody(draft, depth)
}

function drawBody(draft: Draft, depth: number): Block {
  if (canNest(draft, depth + 1) && shouldUse(draft, 'set-operation', 4))
    return drawSetOperation(draft, depth)
  if (shouldUse(draft, 'pivot', 10)) return draft.dice.pick([drawPivot, drawUnpivot])(draft, depth)
  if (shouldUse(draft, 'unnest', 10)) return drawUnnest(draft, depth)
  return drawSelect(draft, depth)
}

function drawWith(draft: Draft, depth: number): Block {
  const { dice } = draft
  recordFeature(draft, 'cte')
  const ctes = [...draft.ctes]
  const definitions = Array.from({ length: dice.pick([1, 1, 2]) }, () => {
    const block = drawBlock({ ...draft, ctes }, depth - 1)
    const name = `q${generateUniqueAlias(draft)}`
    ctes.push({ ...block, sql: name })
    return `${name} AS${dice.pick(['', '', ' MATERIALIZED', ' NOT MATERIALIZED'])} (${block.sql})`
  })
  const body = drawBody({ ...draft, ctes }, depth)
  return { ...body, sql: `WITH ${definitions.join(', ')} ${body.sql}` }
}

function drawSetOperation(draft: Draft, depth: number): Block {
  const { dice } = draft
  const left = depth > 0 ? drawBlock(draft, depth - 1) : drawSelect(draft, 0)
  const right = drawProjection(draft, depth, left.columns)
  const isComparable = left.columns.every(isExact)
  const operator = isComparable ? dice.pick(['UNION', 'UNION', 'EXCEPT', 'INTERSECT']) : 'UNION'
  recordFeature(draft, operator.toLowerCase())
  const all = !isComparable || dice.chance(1, 2) ? ' ALL' : ''
  const byName = operator === 'UNION' && dice.chance(1, 5) ? ' BY NAME' : ''
  const arms = dice.chance(1, 2) ? [right.sql, `(${left.sql})`] : [`(${left.sql})`, right.sql]
  const names = left.columns.map(({ sql }) => sql)
  const isSorted = isComparable && shouldUse(draft, 'limit', 4)
  const tail = isSorted ? ` ${drawOrder(names, dice)}${drawLimit(draft)}` : ''
  return {
    sql: `${arms.join(` ${operator}${all}${byName} `)}${tail}`,
    columns: left.columns.map((column, at) => ({
      ...column,
      hasEdges: column.hasEdges || right.columns[at]?.hasEdges === true,
    })),
    keys: all ? undefined : names,
    rows: left.rows + right.rows,
    isSorted,
  }
}
