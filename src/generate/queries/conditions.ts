import type { Dice } from '../dice.js'
import { pickAny, shuffle } from '../swarm.js'
import { drawConversion, isNested, listRelatedTypes } from './conversions.js'
import {
  buildSchemaScope,
  type Draft,
  listSql,
  type Relation,
  recordFeature,
  shouldUse,
} from './draft.js'
import { drawTypedExpression, type Operand, wrapInTry } from './expressions.js'
import { formatCastLiteral, isComparable, isExact, QUERY_TYPES } from './functions/types.js'
import { drawOperand, drawPeer, drawVariation } from './operands.js'
import { canUseSubquery, drawSubqueryTest } from './subqueries.js'
import { drawTextMatch } from './text-matches.js'

export const COMPARISONS = ['=', '=', '<>', '<', '<=', '>', '>=']
const NULL_SAFE = [...COMPARISONS, 'IS DISTINCT FROM', 'IS NOT DISTINCT FROM']
/** Favors the operators that keep rows if the constant occurs in the column. */
const FILTERS = [...NULL_SAFE, '<=', '>=', '<=', '>=', '<>']
/** For a constant that the column probably lacks. */
const BLIND_FILTERS = [...NULL_SAFE, '<>', '<>', '>', '>=', 'IS DISTINCT FROM', 'IS DISTINCT FROM']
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
  if (dice.chance(1, terms.length > 0 || draft.used.aliases > 2 ? 6 : 3)) {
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
      `(${p} OR ${q} OR ${r})`,
      `(NOT (${p} AND ${r}))`,
      `(NOT (${q}))`,
      `((${q}) IS ${dice.pick(['NULL', 'NOT NULL', 'TRUE', 'NOT TRUE', 'NOT TRUE', 'NOT FALSE', 'NOT FALSE'])})`,
      `((${p} AND ${q}) OR (${p} AND ${r}))`,
    ])
  }
  if (shouldUse(draft, 'empty', 40)) return dice.pick([...NEVER_TRUE, 'true'])
  if (shouldUse(draft, 'functions', 6)) {
    const call = drawTypedExpression(
      'bool',
      buildSchemaScope(schema, columns),
      1 + dice.below(2),
      dice,
    )
    if (!call.isConstant) return wrapInTry(call)
  }
  return drawTest(
    draft,
    dice.chance(1, 3) ? dice.pick(columns) : drawOperand(draft, columns),
    columns,
  )
}

/** Tests a value for NULL, or compares it with constants and columns. */
export function drawTest(draft: Draft, value: Operand, columns: readonly Operand[]): string {
  const { dice } = draft
  const { sql, type } = value
  const not = dice.pick(['', 'NOT '])
  if (type === 'text' && dice.chance(1, 3)) return drawTextMatch(value, dice)
  if (type === 'bool' && dice.chance(1, 2)) return not ? `(NOT ${sql})` : sql
  if (!isComparable(value) || dice.chance(1, 5)) return `${sql} IS ${dice.pick([not, 'NOT '])}NULL`
  const peers = columns.filter((column) => column !== value)
  const other = () => drawPeer(draft, value, dice.chance(1, 4) ? peers : []).sql
  if (dice.chance(2, 3)) {
    const sides = [
      sql,
      (shouldUse(draft, 'conversion', 3) && drawRelatedConstant(value, dice)) || other(),
    ]
    return (dice.chance(1, 6) ? sides.toReversed() : sides).join(
      ` ${dice.pick(value.values ? FILTERS : BLIND_FILTERS)} `,
    )
  }
  // DuckDB 1.5.6 cannot filter nested values with BETWEEN.
  if (!isNested(value) && !type.endsWith(']') && dice.chance(1, 3)) {
    const bounds = [other(), other()]
    const sorted = ['least', 'greatest'].map((name) => `${name}(${bounds.join(', ')})`)
    return `${sql} ${not}BETWEEN ${(not || !isExact(value) ? bounds : sorted).join(' AND ')}`
  }
  const list = Array.from({ length: dice.pick(not ? [1, 1, 2, 2, 6] : [1, 2, 3, 3, 6]) }, other)
  if (dice.chance(1, not ? 12 : 5)) list.push('NULL')
  return dice.chance(1, 10)
    ? `(${sql} ${not}IN [${list.join(', ')}])`
    : `${sql} ${not}IN (${list.join(', ')})`
}

/** A constant of another type makes DuckDB cast the column, and the optimizer then tries to undo that. */
function drawRelatedConstant({ type }: Operand, dice: Dice): string | undefined {
  const related = QUERY_TYPES.get(pickAny(dice, listRelatedTypes(type)) ?? '')
  return related && formatCastLiteral(related, dice.pick(related.usual))
}

/** Lists the pairs of columns that can be compared. */
export function listPairs(
  left: readonly Operand[],
  right: readonly Operand[],
): readonly (readonly [Operand, Operand])[] {
  const isInteger = ({ type }: Operand) => /^[iu](?:8|16|32|64)$|^i128$/.test(type)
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
  if (pairs.length === 0 || dice.chance(1, 16)) return drawPredicate(draft, [...left, ...right])
  if (dice.chance(1, 16)) {
    const both = () => `(${drawPredicate(draft, left, 0)} AND ${drawPredicate(draft, right, 0)})`
    return `(${both()} OR ${both()})`
  }
  const pair = drawPair(pairs, dice)
  const [one, other] = listSql(shuffle(dice, varyPair(draft, pair)))
  if (dice.chance(1, 16)) return `(${one} = ${other} OR (${one} IS NULL AND ${other} IS NULL))`
  if (dice.chance(1, 16))
    return `${pair[0].sql} BETWEEN ${pair[1].sql} AND ${drawPeer(draft, pair[1], right).sql}`
  return `${one} ${dice.chance(1, 3) ? '=' : dice.pick(FILTERS)} ${other}`
}

/** Prefers columns with the same values, which are the most likely to match. */
export function drawPair(
  pairs: readonly (readonly [Operand, Operand])[],
  dice: Dice,
): readonly [Operand, Operand] {
  const alike = pairs.filter(([one, other]) => one.values === other.values)
  return dice.pick(alike.length > 0 && dice.chance(5, 6) ? alike : pairs)
}

function varyPair(draft: Draft, pair: readonly [Operand, Operand]): readonly Operand[] {
  const { dice } = draft
  if (shouldUse(draft, 'conversion', 3)) {
    const [one, other] = [
      drawConversion(draft, pair[0]),
      dice.chance(1, 2) ? drawConversion(draft, pair[1]) : pair[1],
    ]
    if (canCompare(one, other)) return [one, other]
  }
  return pair.map((column) => (dice.chance(1, 8) ? drawVariation(draft, column, []) : column))
}

function canCompare(one: Operand, other: Operand): boolean {
  return one.type === other.type || listRelatedTypes(one.type).includes(other.type)
}
