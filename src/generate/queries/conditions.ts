import { buildSchemaScope, type Draft, type Relation, recordFeature, shouldUse } from './draft.js'
import {
  drawBooleanExpression,
  drawCallOn,
  drawLiteral,
  type Operand,
  wrapInTryKeepingType,
} from './expressions.js'
import { isComparable } from './functions/types.js'
import { canUseSubquery, drawSubqueryTest } from './subqueries.js'

export const COMPARISONS = ['=', '=', '<>', '<', '<=', '>', '>=']
const NULL_SAFE = [...COMPARISONS, 'IS DISTINCT FROM', 'IS NOT DISTINCT FROM']
/** Conditions that the optimizer can prove to reject every row. */
export const NEVER_TRUE = ['false', '1 = 0', 'NULL::BOOLEAN']

export function drawWhere(draft: Draft, from: Relation, depth: number): string {
  const { dice, outer } = draft
  const terms: string[] = []
  if (outer.length > 0 && dice.chance(2, 3)) {
    recordFeature(draft, 'correlation')
    terms.push(drawLink(draft, from.columns, outer))
  }
  if (canUseSubquery(draft, from, depth) && dice.chance(1, 2))
    terms.push(drawSubqueryTest(draft, from, depth))
  if (dice.chance(terms.length > 0 ? 1 : 2, 5)) {
    recordFeature(draft, 'filter')
    terms.push(drawPredicate(draft, from.columns))
  }
  return terms.length > 0 ? ` WHERE ${terms.join(dice.pick([' AND ', ' AND ', ' OR ']))}` : ''
}

/** Draws a condition on the columns, mostly in the forms that optimizers rewrite. */
export function drawPredicate(draft: Draft, columns: readonly Operand[], depth = 2): string {
  const { schema, dice } = draft
  if (depth > 0 && dice.chance(1, 3)) {
    // Several tests of one column make ranges that overlap or contradict each other.
    const tested = dice.chance(1, 3) ? [dice.pick(columns)] : columns
    const [p, q, r] = [0, depth - 1, 0].map((below) => drawPredicate(draft, tested, below))
    return dice.pick([
      `(${p} AND ${q})`,
      `(${p} OR ${q})`,
      `(${p} OR ${q})`,
      `(NOT (${q}))`,
      `((${q}) IS ${dice.pick(['NULL', 'TRUE', 'NOT TRUE', 'NOT FALSE'])})`,
      `((${p} AND ${q}) OR (${p} AND ${r}))`,
    ])
  }
  if (shouldUse(draft, 'empty', 16)) return dice.pick([...NEVER_TRUE, 'true'])
  if (shouldUse(draft, 'functions', 3))
    return drawBooleanExpression(buildSchemaScope(schema, columns), 1 + dice.below(2), dice)
  return drawTest(draft, drawOperand(draft, columns), columns)
}

/** Tests a value for NULL, or compares it with constants and columns of its type. */
export function drawTest(draft: Draft, value: Operand, columns: readonly Operand[]): string {
  const { dice } = draft
  const not = dice.pick(['', 'NOT '])
  if (value.type === 'text' && dice.chance(1, 3)) return `${value.sql} ${not}${drawLike(draft)}`
  if (!isComparable(value) || dice.chance(1, 3)) return `${value.sql} IS ${not}NULL`
  const other = () => drawPeer(draft, value, dice.chance(1, 3) ? columns : []).sql
  if (dice.chance(2, 3)) return `${value.sql} ${dice.pick(NULL_SAFE)} ${other()}`
  if (dice.chance(1, 3)) return `${value.sql} ${not}BETWEEN ${other()} AND ${other()}`
  const list = Array.from({ length: dice.pick([1, 2, 3, 7]) }, other)
  return `${value.sql} ${not}IN (${[...list, ...(dice.chance(1, 5) ? ['NULL'] : [])].join(', ')})`
}

/** Optimizers turn these patterns into prefix, suffix and range tests. */
function drawLike({ dice }: Draft): string {
  const wildcard = () => dice.pick(['', '%', '%', '_'])
  const hasEscape = dice.chance(1, 4)
  const pattern = `${wildcard()}${hasEscape ? '!' : ''}${dice.pick([...'aaAABDä%'])}${wildcard()}`
  return `${dice.pick(['LIKE', 'LIKE', 'ILIKE'])} '${pattern}'${hasEscape ? " ESCAPE '!'" : ''}`
}

/** Draws a column of the same type, or a constant if there is none. */
export function drawPeer(
  { dice }: Draft,
  { type, values, hasEdges }: Operand,
  columns: readonly Operand[],
): Operand {
  const same = columns.filter((column) => column.type === type)
  if (same.length > 0) return dice.pick(same)
  return values?.length && dice.chance(3, 4)
    ? { sql: dice.pick(values), type, hasEdges }
    : drawLiteral(type, dice)
}

/** Lists the pairs of columns that can be compared. */
export function listPairs(
  left: readonly Operand[],
  right: readonly Operand[],
): readonly (readonly [Operand, Operand])[] {
  const isInteger = ({ type }: Operand) => /^i\d+$/.test(type)
  return left
    .filter(isComparable)
    .flatMap((one) =>
      right
        .filter((other) => other.type === one.type || (isInteger(one) && isInteger(other)))
        .map((other) => [one, other] as const),
    )
}

/** Draws a comparison between two relations, for a join or a correlation. */
export function drawLink(
  draft: Draft,
  left: readonly Operand[],
  right: readonly Operand[],
): string {
  const { dice } = draft
  const pairs = listPairs(left, right)
  if (pairs.length === 0 || dice.chance(1, 10)) return drawPredicate(draft, [...left, ...right])
  return dice
    .pick(pairs)
    .map((column) => (dice.chance(1, 8) ? drawVariation(draft, column, []) : column).sql)
    .join(` ${dice.chance(1, 3) ? '=' : dice.pick(NULL_SAFE)} `)
}

/** Draws a column or an expression over one. */
export function drawOperand(draft: Draft, columns: readonly Operand[]): Operand {
  const { schema, dice } = draft
  const column = dice.pick(columns)
  if (shouldUse(draft, 'functions', 2))
    return wrapInTryKeepingType(drawCallOn(column, buildSchemaScope(schema, columns), dice))
  if (dice.chance(1, 20)) return drawLiteral(column.type, dice)
  return dice.chance(1, 4) ? drawVariation(draft, column, columns) : column
}

/** Adds or removes NULLs, or does arithmetic with a constant. Keeps the type and cannot fail. */
function drawVariation(draft: Draft, value: Operand, columns: readonly Operand[]): Operand {
  const { dice } = draft
  const { sql, type, hasEdges } = value
  if (/^i(?:32|64)$/.test(type) && !hasEdges && dice.chance(1, 2)) {
    const [operator, constant] = [
      dice.pick(['+', '-', '*', '//', '%']),
      dice.pick([1, 2, 3, -1, -2]),
    ]
    return {
      ...value,
      sql: dice.chance(1, 6) ? `(${constant} - ${sql})` : `(${sql} ${operator} ${constant})`,
    }
  }
  // DuckDB has no CASE for fixed-size arrays.
  if (!isComparable(value) || /\[\d/.test(type)) return value
  const other = drawPeer(draft, value, dice.chance(1, 2) ? columns : [])
  const varied = dice.pick([
    `coalesce(${sql}, ${other.sql})`,
    `nullif(${sql}, ${other.sql})`,
    `CASE WHEN ${drawTest(draft, other, [value])} THEN ${sql} ELSE ${other.sql} END`,
    `CASE WHEN ${sql} IS NULL THEN ${other.sql} END`,
  ])
  return { ...value, sql: varied, hasEdges: hasEdges || other.hasEdges }
}
