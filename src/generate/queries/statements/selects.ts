import type { CellRule, ColumnRule, Comparison } from '../../../core/statement.js'
import { quoteIdentifier } from '../../../sql/identifiers.js'
import { ANY_ORDER, ONE_ROW, ORDERED } from '../../comparisons.js'
import { pickSome } from '../../swarm.js'
import { drawBlock, RESULT_ROWS_MAX } from '../blocks.js'
import { drawTest, drawWhere } from '../conditions.js'
import { drawConversion } from '../conversions.js'
import {
  aliasSelectItems,
  type Block,
  buildSchemaScope,
  type Draft,
  drawOrder,
  recordFeature,
  selectFrom,
} from '../draft.js'
import {
  drawCallOn,
  drawFormCall,
  drawItem,
  type Item,
  wrapInTry,
  wrapInTryKeepingType,
} from '../expressions.js'
import { isExact } from '../functions/types.js'
import { drawGrouping } from '../grouping.js'
import { drawRangeJoin } from '../joins.js'
import { addAlias, drawFrom, drawKeyedSource, LARGE_ROWS_MAX } from '../relations.js'
import { drawSelectOver } from '../select.js'
import { buildQuery, maybeOmitComparison, type Query } from './query.js'

const ITEMS_MAX = 4
const CALLS_MAX = 10
const GROUPS_MAX = 100
/**
 * Subquery nesting depths to pick from. Most bugs need little nesting, and short statements are
 * easier to read.
 */
const DEPTHS = [0, 0, 1, 1, 1, 1, 2, 2, 3]
/** Functions of the C library differ in their last digits between machines. */
const LIBM_TOLERANCE: CellRule = { ulps: 16 }

/** Calls random functions on the rows of a table. */
export function drawFunctionCallQuery(draft: Draft, unusualNames: readonly string[]): Query {
  const { schema, dice } = draft
  recordFeature(draft, 'functions')
  const from = drawKeyedSource(draft)
  const scope = buildSchemaScope(schema, from.columns)
  const count = 1 + dice.below(ITEMS_MAX)
  const items = Array.from({ length: count }, () => drawItem(scope, dice.below(3), dice))
  const names = drawNames(draft, items, unusualNames)
  const list = items.map(({ sql }, at) => `${sql} AS ${names[at]}`).join(', ')
  const [key = ''] = from.keys ?? []
  const where =
    from.rows > RESULT_ROWS_MAX
      ? ` WHERE ${key} % 97 = ${dice.below(9)}`
      : drawWhere(draft, from, 0)
  const sql = `SELECT ${key} AS x0, ${list} FROM ${from.sql}${where}`
  const columns = buildLooseColumnRules(items)
  const isOrdered = dice.chance(1, 3)
  const order = isOrdered ? ` ORDER BY ${key}` : ''
  return buildQuery(`${sql}${order}`, { ...(isOrdered ? ORDERED : ANY_ORDER), columns })
}

/** Draws result column names. Some are unusual, because clients look up columns by their exact name. */
function drawNames(
  draft: Draft,
  items: readonly Item[],
  unusualNames: readonly string[],
): readonly string[] {
  if (!draft.dice.chance(1, 8)) return items.map((_, at) => `x${at + 1}`)
  recordFeature(draft, 'unusual-names')
  const first = draft.dice.below(unusualNames.length)
  const names = items.map((_, at) => unusualNames[(first + at) % unusualNames.length] ?? '')
  return names.map(quoteIdentifier)
}

function buildLooseColumnRules(items: readonly Item[]): readonly ColumnRule[] {
  return items.flatMap(({ looseness }, at) => {
    if (!looseness) return []
    return [{ index: at + 1, rule: looseness === 'approximate' ? LIBM_TOLERANCE : 'presence' }]
  })
}

/**
 * Calls functions on the columns of any relation and tests their results. Optimizers fold such tests
 * using the range and nullability that they derive for each function.
 */
export function drawColumnFunctionQuery(draft: Draft): Query {
  const { schema, dice } = draft
  recordFeature(draft, 'column-functions')
  const from = drawFrom(draft, dice.pick([0, 0, 1]))
  const scope = buildSchemaScope(schema, from.columns)
  const byType = [...scope.byType.values()]
  const items = Array.from({ length: 2 + dice.below(CALLS_MAX - 1) }, () => {
    const column = dice.pick(dice.pick(byType))
    const call = dice.chance(1, 4)
      ? drawConversion(draft, column)
      : wrapInTryKeepingType(drawCallOn(column, scope, dice))
    if (dice.chance(1, 3)) return call
    return { sql: `(${drawTest(draft, call, from.columns)})`, type: 'bool', hasEdges: false }
  })
  const { list, columns } = aliasSelectItems(items)
  return finishQuery(draft, {
    sql: `SELECT ${list} FROM ${from.sql}`,
    columns,
    keys: undefined,
    rows: from.rows,
  })
}

export function drawRangeJoinQuery(draft: Draft): Query {
  const { sql, columns, rows } = drawRangeJoin(draft)
  return finishQuery(draft, selectFrom(pickSome(draft.dice, columns, ITEMS_MAX), sql, rows))
}

const OPERATORS = [
  'window',
  'window',
  'window',
  'group',
  'grouping-sets',
  'distinct',
  'subquery',
  'subquery',
] as const

/** Applies an operator directly to a table, because many optimizations need a plain scan below them. */
export function drawOperatorQuery(unfocused: Draft): Query {
  const draft = { ...unfocused, focus: unfocused.dice.pick(OPERATORS) }
  const table = draft.dice.pick(draft.schema.tables)
  return finishQuery(draft, drawSelectOver(draft, addAlias(draft, table.name, table), 1))
}

export function drawRandomQuery(draft: Draft): Query {
  const { dice } = draft
  return finishQuery(draft, drawBlock(draft, dice.pick(DEPTHS)))
}

/** Decides how to compare a block, and shortens a long result. */
export function finishQuery(draft: Draft, block: Block): Query {
  return buildQuery(...chooseOrderAndComparison(draft, block))
}

function chooseOrderAndComparison(
  draft: Draft,
  { sql, keys, rows, columns, isSorted }: Block,
): [string, Comparison] {
  const { dice } = draft
  const isLong = rows > RESULT_ROWS_MAX
  if (isSorted && !isLong) return [sql, ORDERED]
  if (keys?.length === 0) return [sql, ONE_ROW]
  if (keys && !isSorted && dice.chance(1, 3)) {
    recordFeature(draft, 'order-total')
    const isCut = isLong || dice.chance(1, 3)
    if (isCut) recordFeature(draft, 'limit-total')
    const order = keys.map((key) => `${key}${dice.pick(['', '', ' DESC', ' NULLS FIRST'])}`)
    return [
      `${sql} ORDER BY ${order.join(', ')}${isCut ? ` LIMIT ${5 + dice.below(40)}` : ''}`,
      ORDERED,
    ]
  }
  if (!isLong) return [sql, ANY_ORDER]
  // Equal values of an inexact type can differ, but their texts cannot.
  const list = columns.map((column) =>
    isExact(column) ? column.sql : `encode(q.${column.sql}::VARCHAR) AS ${column.sql}`,
  )
  const order = `ORDER BY ALL${dice.pick(['', ' DESC NULLS FIRST'])} LIMIT ${GROUPS_MAX}`
  return [
    `SELECT ${list.join(', ')}, count(*) AS n FROM (${sql}) AS q GROUP BY ALL ${order}`,
    ORDERED,
  ]
}

/**
 * Queries random aggregates. Those that depend on row order or summation order are compared with a
 * looser rule.
 */
export function drawAggregateQuery(draft: Draft): Query {
  const { dice } = draft
  const source = drawFrom(draft, dice.below(2))
  // A tolerance only covers the rounding errors of so many values.
  const from = source.rows > LARGE_ROWS_MAX ? drawKeyedSource(draft) : source
  const where = drawWhere(draft, from, 1)

  const { items, clause, keys } = drawGrouping(draft, from, { isExact: false, allowsAll: true })
  recordFeature(draft, 'aggregate-any')
  const list = items.map(({ sql }, at) => `${sql} AS x${at}`).join(', ')
  const columns = items.flatMap(({ rule }, index) => (rule ? [{ index, rule }] : []))
  const compare: Comparison = { ...(keys?.length === 0 ? ONE_ROW : ANY_ORDER), columns }
  const isPlain = columns.length === 0 && !clause.includes('HAVING')
  const sql = `SELECT ${list} FROM ${from.sql}${where}${clause}`
  if (from.rows > RESULT_ROWS_MAX && keys?.length)
    return buildQuery(
      `${sql} ${drawOrder(
        keys.map((at) => `x${at}`),
        dice,
      )} LIMIT ${GROUPS_MAX}`,
      { ...ORDERED, columns },
    )
  return buildQuery(sql, isPlain ? maybeOmitComparison(dice, compare) : compare)
}

/**
 * Reads the key and two random columns of every row of the largest table, which may span several
 * DuckDB vectors.
 */
export function drawWholeTableQuery(draft: Draft): Query | undefined {
  const { schema, dice } = draft
  const [table] = schema.tables.toSorted((one, other) => other.rows - one.rows)
  if (!table?.keys) return undefined
  recordFeature(draft, 'whole-table')
  const columns = [dice.pick(table.columns), dice.pick(table.columns)].map(({ sql }) => sql)
  return buildQuery(`SELECT k, ${columns.join(', ')} FROM ${table.name} ORDER BY k`, ORDERED)
}

export function drawMacroQuery(draft: Draft): Query | undefined {
  const { schema, dice } = draft
  if (schema.macros.length === 0) return undefined
  const from = drawKeyedSource(draft)
  const scope = buildSchemaScope(schema, from.columns)
  const calls = [0, 1].map(() => wrapInTry(drawFormCall(dice.pick(schema.macros), scope, 1, dice)))
  const [key = ''] = from.keys ?? []
  const sql = `SELECT ${key} AS x0, ${calls.join(' AS x1, ')} AS x2 FROM ${from.sql}`
  return buildQuery(`${sql} ORDER BY ${key} LIMIT ${RESULT_ROWS_MAX}`, ORDERED)
}
