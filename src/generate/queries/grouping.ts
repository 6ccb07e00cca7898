import { type Aggregate, drawAggregate } from './aggregates.js'
import { drawOperand, drawPredicate } from './conditions.js'
import { drawSome } from './constructs.js'
import { type Draft, type Relation, recordFeature, shouldUse } from './draft.js'
import type { Operand } from './expressions.js'
import { isExact } from './functions/types.js'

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
  /** Allows GROUP BY ALL, which needs exactly these items in the select list. */
  readonly allowsAll: boolean
}

const AGGREGATES_MAX = 3
const GROUPS_MAX = 500

/** Draws aggregates over all rows, or over groups. */
export function drawGrouping(draft: Draft, from: Relation, options: GroupingOptions): Grouping {
  const { dice } = draft
  const count = 1 + dice.below(AGGREGATES_MAX)
  const aggregates = Array.from({ length: count }, () =>
    drawAggregate(draft, from, options.isExact),
  )
  const by = dice.chance(1, 4) ? [] : drawKeys(draft, from)
  const having = dice.chance(1, 4) ? drawHaving(draft, from, by) : ''
  if (by.length === 0) {
    recordFeature(draft, 'aggregate')
    return { items: aggregates, clause: having, keys: [], rows: 1 }
  }
  const terms = by.map(({ sql }) => sql)
  const items: Aggregate[] = [...by, ...aggregates]
  if (!shouldUse(draft, 'grouping-sets', 2)) {
    recordFeature(draft, 'group-by')
    const list = options.allowsAll && !having && dice.chance(1, 6) ? 'ALL' : terms.join(', ')
    return {
      items,
      clause: ` GROUP BY ${list}${having}`,
      keys: by.map((_, at) => at),
      rows: from.rows,
    }
  }
  recordFeature(draft, 'grouping-sets')
  if (dice.chance(1, 3))
    items.push({ sql: `GROUPING(${dice.pick(terms)})`, type: 'i64', hasEdges: false })
  const clause = ` GROUP BY ${drawSets(draft, terms)}${having}`
  return { items, clause, keys: undefined, rows: from.rows * 2 * by.length + 1 }
}

/**
 * Draws grouping keys whose equal values are identical, so that it does not matter which value
 * represents a group.
 */
function drawKeys(draft: Draft, from: Relation): readonly Operand[] {
  const { dice } = draft
  // Thousands of groups take long, and their rows are not returned anyway.
  const isKey = ({ sql }: Operand) => from.rows > GROUPS_MAX && from.keys?.includes(sql) === true
  const columns = from.columns.filter((column) => isExact(column) && !isKey(column))
  return drawSome(columns, dice.pick([1, 1, 2, 2, 3]), dice).map((column) => {
    const key = dice.chance(1, 2) ? drawOperand(draft, [column]) : column
    // GROUP BY would read a constant as a column position. DuckDB 1.5.6 fails with an internal
    // error on unused TRY keys.
    return isExact(key) && key.sql.includes(column.sql) && !key.sql.startsWith('TRY(')
      ? key
      : column
  })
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
  const { sql, type = '-', hasEdges } = drawAggregate(draft, from, true)
  const operands = [...by.filter((key) => from.columns.includes(key)), { sql, type, hasEdges }]
  return ` HAVING ${drawPredicate(
    draft,
    operands.map((one) => ({ ...one, rejectsTry: true })),
    1,
  )}`
}
