/**
 * Shows that no choice of rows gives a value, where there are too many choices to try them all. One query
 * collects the results of many orders. Nothing here accuses a value that might need a rare combination of rows.
 */
import type { Row } from '../../core/outcome.js'
import type { TableRows } from '../../core/state.js'
import { queryShape, stripLimit } from '../../sql/query-shape.js'
import { findClosingBracket } from '../../sql/query-tokens.js'
import { applyTextEdits } from '../../sql/text-edits.js'
import { sliceTokenText } from '../determined/allowed/query-text.js'
import { hasOneRow } from '../determined/one-row.js'
import type { OrderSite } from './order-sites.js'
import { POSITION } from './sort-keys.js'

export interface ChoosingQuery {
  readonly sql: string
  readonly sites: readonly OrderSite[]
  /** Runs a query in its place, and returns the rows or the error's message. */
  readonly ask: (sql: string) => Promise<readonly Row[] | string>
}

/** Each input row costs two executions of the query. */
const INPUT_ROWS_MAX = 2000
const RESULT_ROWS_MAX = 50_000
/** DuckDB plans a longer UNION much more slowly. */
const ORDERS_PER_QUERY = 64

const COMBINES_ROWS =
  /\b(?:(?:count\w*|sum|avg|min|max|median|mode|quantile\w*|bool_\w+|bit_\w+|lag|lead)\s*\(|ROWS\s+(?:BETWEEN|\w+\s+PRECEDING))/i

/** `valid` has the rows of the orders that were tried before. */
export async function hasUnreachableValue(
  query: ChoosingQuery,
  actual: TableRows,
  valid: readonly Row[],
): Promise<boolean> {
  const bounds = await findBounds(query)
  if (bounds) return actual.columns.some((_, at) => isOutside(actual.rows, at, { bounds, valid }))
  const { count, natural, shuffled } = (await rotate(query)) ?? {}
  if (!count || !natural || !shuffled) return false
  const all = [...actual.columns.keys()]
  return [...all.map((at) => [at]), all].some((columns) => {
    const collect = (rows: readonly Row[]) =>
      new Set(rows.map((row) => JSON.stringify(columns.map((at) => row[at]))))
    const reached = collect(natural)
    // A value that depends on several rows gives other results among other neighbors, unless it has few values.
    const isComplete =
      reached.symmetricDifference(collect(shuffled)).size === 0 &&
      reached.isSupersetOf(collect(valid)) &&
      (reached.size >= count || !COMBINES_ROWS.test(query.sql))
    return isComplete && !reached.isSupersetOf(collect(actual.rows))
  })
}

/** Lets each input row come first once, followed by the others in their own order and in a shuffled one. */
async function rotate(query: ChoosingQuery) {
  const count = await countInput(query, 0)
  if (!count) return undefined
  const run = (rank: (position: string, site: number) => string) =>
    collectResults(
      query,
      Array.from({ length: count }, (_, first) => (site: number) => {
        const own = rank(POSITION, site)
        return `${own} < ${rank(`${first + 1}::BIGINT`, site)}, ${own}`
      }),
    )
  const natural = await run((position) => position)
  const shuffled = natural && (await run((position, site) => `hash(${position}, ${site + 2})`))
  return { count, natural, shuffled }
}

/** The most rows at any site. Only an error can carry that number out of a correlated subquery or a WITH clause. */
async function countInput(query: ChoosingQuery, least: number): Promise<number | undefined> {
  const count = 'count(*) OVER ()'
  const key = `CASE WHEN ${count} > ${least} THEN error('goldeneye rows ' || ${count}) END`
  const result = await collectResults(query, [() => key], (message) => {
    least = Number(/goldeneye rows (\d+)/.exec(message)?.[1] ?? Infinity)
  })
  if (result) return least
  return least <= INPUT_ROWS_MAX ? countInput(query, least) : undefined
}

/** The distinct rows of the query without its final LIMIT, for each way to give its sites a sort key. */
async function collectResults(
  { sql, sites, ask }: ChoosingQuery,
  orders: readonly ((site: number) => string)[],
  onError?: (message: string) => void,
): Promise<readonly Row[] | undefined> {
  const whole = stripLimit(sql).replace(/;\s*$/, '')
  const queries = orders.map((printKey) => {
    const edits = sites.flatMap((site, at) => site.sortBy?.(printKey(at)) ?? [])
    return `(${applyTextEdits(whole, edits)}\n)`
  })
  const rows = new Map<string, Row>()
  for (let at = 0; at < queries.length; at += ORDERS_PER_QUERY) {
    const union = queries.slice(at, at + ORDERS_PER_QUERY).join(' UNION ALL ')
    const found = await ask(
      `SELECT DISTINCT ON (goldeneye_r::VARCHAR) * FROM (${union}) AS goldeneye_r`,
    )
    if (typeof found === 'string') return void onError?.(found)
    for (const row of found) rows.set(JSON.stringify(row), row)
    if (rows.size > RESULT_ROWS_MAX) return undefined
  }
  return [...rows.values()]
}

/** If a query only aggregates the rows of one LIMIT, the smallest and the largest arguments give its extremes. */
async function findBounds(query: ChoosingQuery): Promise<readonly Row[] | undefined> {
  const { sql, sites } = query
  const { tokens, arms } = queryShape(sql)
  const isPlain =
    hasOneRow(sql) &&
    sites.length === 1 &&
    tokens.filter(({ word }) => word === 'FROM').length === 2 &&
    !tokens.some(({ word }) => /^(?:OFFSET|DISTINCT|OVER)$/.test(word)) &&
    /\bFROM (?:\( \)(?: AS)? )?\w+$|\bFROM \( \)$/i.test(
      tokens.flatMap(({ depth, text }) => (depth === 0 && text !== ';' ? text : [])).join(' '),
    )
  if (!isPlain) return undefined
  const keys = (arms[0] ?? []).flatMap((item) => {
    const argument = sliceTokenText(sql, item.slice(2, findClosingBracket(item, 1)))
    // With NULLs, the extremes may mix them with values.
    const key = argument === '*' ? POSITION : `coalesce(${argument}, error('NULL'))`
    return [() => key, () => `${key} DESC`]
  })
  return collectResults(query, keys)
}

const NUMBER = /^-?\d+(?:\.\d+)?$/

function isOutside(
  rows: readonly Row[],
  at: number,
  { bounds, valid }: Readonly<Record<'bounds' | 'valid', readonly Row[]>>,
): boolean {
  if (!bounds.every((row) => NUMBER.test(row[at] ?? ''))) return false
  const ends = bounds.map((row) => Number(row[at]))
  const isWithin = ({ [at]: cell }: Row): boolean =>
    cell !== null && Number(cell) >= Math.min(...ends) && Number(cell) <= Math.max(...ends)
  return valid.every(isWithin) && !rows.every(isWithin)
}
