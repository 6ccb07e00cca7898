import { drawAggregate } from './aggregates.js'
import { drawBlock } from './blocks.js'
import { COMPARISONS, drawPeer, drawTest } from './conditions.js'
import {
  canNest,
  type Draft,
  drawOrder,
  exposeOuterColumns,
  type Relation,
  recordFeature,
  shouldUse,
} from './draft.js'
import type { Operand } from './expressions.js'
import { isComparable, isExact } from './functions/types.js'
import { addAlias } from './relations.js'
import { drawFiltered } from './select.js'

/** A correlated subquery runs for each outer row, so larger relations get uncorrelated ones. */
export const OUTER_ROWS_MAX = 100

export function canUseSubquery(draft: Draft, from: Relation, depth: number): boolean {
  const isAffordable = draft.outer.length === 0 || from.rows <= OUTER_ROWS_MAX
  return isAffordable && canNest(draft, depth) && shouldUse(draft, 'subquery')
}

function correlateIfOuterIsSmall(draft: Draft, from: Relation): Draft {
  return from.rows <= OUTER_ROWS_MAX ? exposeOuterColumns(draft, from.columns) : draft
}

/** Draws EXISTS, IN, ANY or ALL over any query, or a test of a scalar subquery. */
export function drawSubqueryTest(draft: Draft, from: Relation, depth: number): string {
  const { dice } = draft
  recordFeature(draft, 'subquery')
  if (dice.chance(1, 4))
    return drawTest(draft, drawScalarSubquery(draft, from, depth), from.columns)
  const isCorrelated = dice.chance(3, 4)
  const block = drawBlock(
    isCorrelated ? correlateIfOuterIsSmall(draft, from) : { ...draft, outer: [] },
    depth - 1,
  )
  const not = dice.pick(['', 'NOT '])
  if (dice.chance(1, 3) || !block.columns.every(isComparable)) return `${not}EXISTS (${block.sql})`
  const peer = (column: Operand) => drawPeer(draft, column, from.columns).sql
  if (!isCorrelated && block.columns.length === 2)
    return `(${block.columns.map(peer).join(', ')}) ${not}IN (${block.sql})`
  const inner = addAlias(draft, `(${block.sql})`, block)
  const column = dice.pick(inner.columns)
  const query = inner.columns.length === 1 ? block.sql : `SELECT ${column.sql} FROM ${inner.sql}`
  const quantified = `${dice.pick(COMPARISONS)} ${dice.pick(['ANY', 'ALL'])}`
  return `${peer(column)} ${dice.pick([`${not}IN`, quantified])} (${query})`
}

export function drawScalarSubquery(draft: Draft, from: Relation, depth: number): Operand {
  const { dice } = draft
  recordFeature(draft, 'subquery-as-value')
  const inner = drawFiltered(correlateIfOuterIsSmall(draft, from), depth - 1)
  const column = dice.pick(inner.columns)
  if (isExact(column) && dice.chance(1, 3)) {
    const cut = `${drawOrder([column.sql], dice)} LIMIT 1${dice.pick(['', '', ' OFFSET 1'])}`
    return { ...column, sql: `(SELECT ${column.sql} FROM ${inner.sql} ${cut})` }
  }
  const { sql, type = '-', hasEdges } = drawAggregate(draft, inner, true)
  const having = dice.chance(1, 6)
    ? ` HAVING count(*) ${dice.pick(COMPARISONS)} ${dice.below(3)}`
    : ''
  return { sql: `(SELECT ${sql} FROM ${inner.sql}${having})`, type, hasEdges }
}
