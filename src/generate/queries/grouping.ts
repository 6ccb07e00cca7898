import { pickSome } from '../swarm.js'
import { type Aggregate, drawAggregate } from './aggregates.js'
import { drawSome } from './constructs.js'
import { type Draft, listSql, type Relation, recordFeature, shouldUse } from './draft.js'
import type { Operand } from './expressions.js'
import { isComparable, isExact } from './functions/types.js'
import { drawKey } from './operands.js'
import { drawLatePredicate } from './subqueries.js'
import { drawSeveral } from './twins.js'

interface Grouping {
  /** The columns to select: the keys first, and then the aggregates. */
  readonly items: readonly Aggregate[]
  readonly clause: string
  /** The positions of the items that form a unique key of the groups. */
  readonly keys: readonly number[] | undefined
  readonly rows: number
}

interface GroupingOptions {
  /** Allows only aggregates with a single correct value. */
  readonly isExact: boolean
  /** Allows GROUP BY ALL and positions, which need exactly these items in the select list. */
  readonly allowsAll: boolean
}

const AGGREGATES_MAX = 3

/** Draws aggregates over all rows, or over groups. */
export function drawGrouping(draft: Draft, from: Relation, options: GroupingOptions): Grouping {
  const { dice } = draft
  const count = 1 + dice.below(AGGREGATES_MAX)
  const aggregates = drawSeveral(draft, count, (each) => drawAggregate(each, from, options.isExact))
  const by = dice.chance(1, 4) ? [] : drawKeys(draft, from)
  const having = dice.chance(1, 5) ? drawHaving(draft, from, by) : ''
  // Any of its equal values may represent a group of an inexact key, so that key is not selected.
  const hidden = dice.pick(from.columns)
  if (!isExact(hidden) && isComparable(hidden) && dice.chance(1, 2))
    return {
      items: [...by, ...aggregates],
      clause: ` GROUP BY ${listSql([hidden, ...by]).join(', ')}${having}`,
      keys: undefined,
      rows: from.rows,
    }
  if (by.length === 0) {
    recordFeature(draft, 'aggregate')
    return { items: aggregates, clause: having, keys: [], rows: 1 }
  }
  const terms = by.map(({ sql }) => sql)
  const items: Aggregate[] = [...by, ...(dice.chance(1, 8) ? [] : aggregates)]
  if (!shouldUse(draft, 'grouping-sets', 2)) {
    recordFeature(draft, 'group-by')
    const references = options.allowsAll ? ['ALL', by.map((_, at) => at + 1).join(', ')] : []
    const list = dice.chance(1, 4)
      ? dice.pick([...references, [...terms, dice.pick(terms)].join(', ')])
      : terms.join(', ')
    return {
      items,
      clause: ` GROUP BY ${list}${having}`,
      keys: by.map((_, at) => at),
      rows: from.rows,
    }
  }
  recordFeature(draft, 'grouping-sets')
  if (dice.chance(1, 3))
    items.push({
      sql: `GROUPING(${pickSome(dice, terms).join(', ')})`,
      type: 'i64',
      hasEdges: false,
    })
  const clause = ` GROUP BY ${drawSets(draft, terms)}${having}`
  return { items, clause, keys: undefined, rows: from.rows * 2 * by.length + 1 }
}

/**
 * Draws grouping keys whose equal values are identical, so that it does not matter which value
 * represents a group.
 */
function drawKeys(draft: Draft, from: Relation): readonly Operand[] {
  const { dice } = draft
  return drawSome(from.columns.filter(isExact), dice.pick([1, 1, 2, 2, 3]), dice).map((column) =>
    drawKey(draft, column),
  )
}

function drawSets({ dice }: Draft, terms: readonly string[]): string {
  const list = terms.join(', ')
  const subset = () => `(${terms.filter(() => dice.chance(1, 2)).join(', ')})`
  return dice.pick([
    `ROLLUP (${list})`,
    `CUBE (${list})`,
    `${dice.pick(terms)}, ROLLUP (${list})`,
    `GROUPING SETS (${terms.map((term) => `(${term})`).join(', ')}, ${subset()})`,
    `GROUPING SETS (${subset()}, (${list}), ${subset()})`,
  ])
}

function drawHaving(draft: Draft, from: Relation, by: readonly Operand[]): string {
  const { type = '-', ...aggregate } = drawAggregate(draft, from, true)
  const operands = [...by.filter((key) => from.columns.includes(key)), { ...aggregate, type }]
  return ` HAVING ${drawLatePredicate(
    draft,
    operands.map((one) => ({ ...one, rejectsTry: true })),
  )}`
}
