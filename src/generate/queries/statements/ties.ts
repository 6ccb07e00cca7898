import { ORDERED } from '../../comparisons.js'
import type { Dice } from '../../dice.js'
import { type Draft, type QuerySchema, type QueryTable, recordFeature } from '../draft.js'
import { QUERY_TYPES } from '../functions/types.js'
import { buildQuery, maybeOmitComparison, type Query } from './query.js'

/**
 * Sort key types for the queries in this file, which can have several correct results. The judge
 * uses the reference to compute the allowed results, which only works for simple queries.
 */

const SORTED = new Set(['i32', 'text', 'f64', 'date', 'dec', 'bool', 'ts', 'i64', 'enum', 'i32[]'])
const ROWS_MAX = 200

function drawColumns(schema: QuerySchema, dice: Dice) {
  const tables = schema.tables.filter(({ keys, rows }) => keys && rows <= ROWS_MAX)
  if (tables.length === 0) return undefined
  const table = dice.pick(tables)
  const by = dice.pick(table.columns.filter(({ sql, type }) => sql !== 'k' && SORTED.has(type)))
  const other = dice.pick(table.columns)
  return { table: table.name, by: by.sql, other: other.sql, isExact: isExact(table, by.sql) }
}

function isExact({ columns }: QueryTable, name: string): boolean {
  const type = columns.find(({ sql }) => sql === name)?.type ?? ''
  return QUERY_TYPES.get(type)?.isExact === true
}

const DIRECTIONS = ['', '', ' DESC', ' ASC NULLS FIRST', ' DESC NULLS LAST']

export function drawOrderByQuery(draft: Draft): Query | undefined {
  const { schema, dice } = draft
  const drawn = drawColumns(schema, dice)
  if (!drawn) return undefined
  const { table, by, other } = drawn
  const order = `${by}${dice.pick(DIRECTIONS)}`
  if (dice.chance(1, 2)) {
    recordFeature(draft, 'order-total')
    return buildQuery(
      `SELECT k, ${by}, ${other} AS x FROM ${table} ORDER BY ${order}, k`,
      maybeOmitComparison(dice, ORDERED),
    )
  }
  recordFeature(draft, 'order-with-ties')
  return buildQuery(`SELECT ${by}, k FROM ${table} ORDER BY ${order}`)
}

export function drawLimitQuery(draft: Draft): Query | undefined {
  const { schema, dice } = draft
  const drawn = drawColumns(schema, dice)
  if (!drawn) return undefined
  const { table, by, other } = drawn
  const cut = `LIMIT ${1 + dice.below(8)}${dice.chance(1, 2) ? ` OFFSET ${dice.below(6)}` : ''}`
  const kinds = [
    () => {
      recordFeature(draft, 'limit-total')
      const sql = `SELECT k, ${by}, ${other} AS x FROM ${table} ORDER BY ${by}, k ${cut}`
      return buildQuery(sql, maybeOmitComparison(dice, ORDERED))
    },
    () => {
      recordFeature(draft, 'limit-cuts-ties')
      return buildQuery(
        `SELECT ${by}, k FROM ${table} ORDER BY ${by}${dice.pick(DIRECTIONS)} ${cut}`,
      )
    },
    () => {
      recordFeature(draft, 'limit-without-order')
      return buildQuery(`SELECT k, ${other} AS x FROM ${table} ${cut}`)
    },
  ]
  return dice.pick(kinds)()
}

export function drawOrderDependentAggregate(draft: Draft): Query | undefined {
  const { schema, dice } = draft
  const drawn = drawColumns(schema, dice)
  if (!drawn?.isExact) return undefined
  const { table, by } = drawn
  const [feature, call] = dice.pick([
    ['aggregate-chosen', 'any_value(k)'],
    ['aggregate-chosen', 'first(k)'],
    ['aggregate-chosen', 'last(i)'],
    ['aggregate-chosen', 'arg_max(k, i)'],
    ['aggregate-chosen', 'arg_min(k, i)'],
    ['aggregate-chosen', 'mode(i)'],
    ['aggregate-unordered', 'list(i)'],
    ['aggregate-unordered', "string_agg(k, ',')"],
    ['aggregate-unordered', 'list(DISTINCT i)'],
    ['aggregate-ordered-with-ties', 'list(k ORDER BY i)'],
  ] as const)
  recordFeature(draft, feature)
  return buildQuery(`SELECT ${by}, ${call} AS x FROM ${table} GROUP BY ${by}`)
}

export function drawDistinctOnQuery(draft: Draft): Query | undefined {
  const { schema, dice } = draft
  const drawn = drawColumns(schema, dice)
  if (!drawn?.isExact) return undefined
  const { table, by } = drawn
  const kinds = [
    [
      'distinct-on-ordered',
      `SELECT DISTINCT ON (${by}) ${by}, k FROM ${table} ORDER BY ${by}, k DESC`,
    ],
    ['distinct-on-any', `SELECT DISTINCT ON (${by}) ${by}, k FROM ${table}`],
    ['window-with-ties', `SELECT k, ${by}, row_number() OVER (ORDER BY ${by}) AS x FROM ${table}`],
  ] as const
  const [feature, sql] = dice.pick(kinds)
  recordFeature(draft, feature)
  return buildQuery(sql)
}
