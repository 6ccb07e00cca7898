import { drawAggregate } from './aggregates.js'
import { drawBlock } from './blocks.js'
import { COMPARISONS, drawPredicate, drawTest } from './conditions.js'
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
import { isComparable, isExact, QUERY_TYPES } from './functions/types.js'
import { drawPeer } from './operands.js'
import { addAlias, LARGE_ROWS_MAX, SMALL_ROWS_MAX } from './relations.js'
import { drawFiltered, drawProjection } from './select.js'

/** A correlated subquery runs for each outer row, so larger relations get uncorrelated ones. */
export const OUTER_ROWS_MAX = 100

export function canUseSubquery(draft: Draft, from: Relation, depth: number): boolean {
  const isAffordable = from.rows <= (draft.outer.length === 0 ? LARGE_ROWS_MAX : OUTER_ROWS_MAX)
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
  const scope = isCorrelated ? correlateIfOuterIsSmall(draft, from) : { ...draft, outer: [] }
  const block = dice.chance(1, 3)
    ? drawProjection(scope, depth - 1, [dice.pick(from.columns)])
    : drawBlock(scope, depth - 1)
  const not = dice.pick(['', 'NOT '])
  if (dice.chance(1, 3) || block.rows > LARGE_ROWS_MAX || !block.columns.every(isComparable))
    return `${not}EXISTS (${block.sql})`
  const peer = (column: Operand) => drawPeer(draft, column, from.columns).sql
  if (!isCorrelated && block.columns.length >= 2 && dice.chance(2, 3))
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
    return { ...column, sql: `(SELECT ${column.sql} FROM ${inner.sql} ${cut})`, rejectsTry: true }
  }
  if (
    isExact(column) &&
    QUERY_TYPES.has(`${column.type}[]`) &&
    Math.max(from.rows, inner.rows) <= SMALL_ROWS_MAX &&
    dice.chance(1, 5)
  ) {
    const query = `SELECT ${dice.pick(['', 'DISTINCT '])}${column.sql} FROM ${inner.sql} ${drawOrder([dice.pick([column.sql, '1'])], dice)}`
    return { sql: `(ARRAY(${query}))`, type: `${column.type}[]`, hasEdges: true, rejectsTry: true }
  }
  const { sql, type = '-', hasEdges } = drawAggregate(draft, inner, true)
  const having = dice.chance(1, 6)
    ? ` HAVING count(*) ${dice.pick(COMPARISONS)} ${dice.below(3)}`
    : ''
  return { sql: `(SELECT ${sql} FROM ${inner.sql}${having})`, type, hasEdges, rejectsTry: true }
}

/** Draws a condition for HAVING or QUALIFY, whose subqueries cannot refer to the operands. */
export function drawLatePredicate(draft: Draft, operands: readonly Operand[]): string {
  const value = draft.dice.pick(operands)
  if (!isExact(value) || !canNest(draft, 1) || !shouldUse(draft, 'subquery', 4))
    return drawPredicate(draft, operands, 1)
  const { sql } = drawProjection({ ...draft, outer: [] }, 0, [value])
  return `${value.sql} ${draft.dice.pick(['IN', 'NOT IN', '>= ANY', '<= ANY'])} (${sql})`
}
