import { drawPredicate } from './conditions.js'
import {
  aliasSelectItems,
  type Block,
  canNest,
  type Draft,
  generateUniqueAlias,
  listSql,
  recordFeature,
  shouldUse,
} from './draft.js'
import { drawOperand } from './operands.js'
import { drawPivot, drawRecursion, drawUnnest, drawUnpivot } from './reshape.js'
import {
  drawFilterAbove,
  drawLookupJoin,
  drawRepeatedReads,
  drawTopPerGroup,
  drawTwinSubplans,
} from './rewritten-shapes.js'
import { drawSelect } from './select.js'
import { drawSetOperation } from './set-operations.js'
import { drawSeveral } from './twins.js'
import { drawUsingJoin } from './using-joins.js'

/** The most rows that a query without an aggregate returns. */
export const RESULT_ROWS_MAX = 200

/** Draws any query. `depth` is the number of levels that may be nested in it. */
export function drawBlock(draft: Draft, depth: number): Block {
  if (canNest(draft, depth) && shouldUse(draft, 'cte', 4)) return drawWith(draft, depth)
  if (shouldUse(draft, 'recursion', 12)) return drawRecursion(draft, depth)
  return drawBody(draft, depth)
}

function drawBody(draft: Draft, depth: number): Block {
  if (canNest(draft, depth + 1) && shouldUse(draft, 'set-operation', 5))
    return drawSetOperation(draft, depth)
  if (shouldUse(draft, 'pivot', 16)) return draft.dice.pick([drawPivot, drawUnpivot])(draft, depth)
  if (shouldUse(draft, 'unnest', 10)) return drawUnnest(draft, depth)
  if (shouldUse(draft, 'top-per-group', 8)) return drawTopPerGroup(draft, depth)
  if (canNest(draft, depth)) {
    if (shouldUse(draft, 'using-join', 8)) return drawUsingJoin(draft, depth)
    if (shouldUse(draft, 'lookup-join', 8)) return drawLookupJoin(draft, depth)
    if (shouldUse(draft, 'twin', 6)) return drawTwinSubplans(draft, depth)
    if (draft.dice.chance(1, 6)) return drawFilterAbove(draft, drawBlock(draft, depth - 1))
  }
  if (draft.outer.length > 0 && shouldUse(draft, 'values', 6)) return drawOuterRow(draft)
  return drawSelect(draft, depth)
}

/** Draws a correlated SELECT without FROM. */
function drawOuterRow(draft: Draft): Block {
  const { dice, outer } = draft
  const { list, columns } = aliasSelectItems(
    drawSeveral(draft, 1, (each) => drawOperand(each, outer)),
  )
  const where = dice.chance(1, 2) ? ` WHERE ${drawPredicate(draft, outer)}` : ''
  return { sql: `SELECT ${list}${where}`, columns, keys: undefined, rows: 1 }
}

function drawWith(draft: Draft, depth: number): Block {
  const { dice } = draft
  recordFeature(draft, 'cte')
  const ctes = [...draft.ctes]
  const definitions = Array.from({ length: dice.pick([1, 1, 1, 2, 2, 3]) }, () => {
    const block = drawBlock({ ...draft, ctes }, depth - 1)
    const name = `q${generateUniqueAlias(draft)}`
    ctes.push({ ...block, sql: name })
    const names = dice.chance(1, 5) ? `(${listSql(block.columns).join(', ')})` : ''
    return `${name}${names} AS${dice.pick(['', '', ' MATERIALIZED', ' NOT MATERIALIZED'])} (${block.sql})`
  })
  const body = dice.chance(1, 4)
    ? drawRepeatedReads({ ...draft, ctes }, dice.pick(ctes))
    : drawBody({ ...draft, ctes }, depth)
  return { ...body, sql: `WITH ${definitions.join(', ')} ${body.sql}` }
}
