import type { AllowedPart } from '../../../core/allowed-rows.js'
import type { Row, Rows } from '../../../core/outcome.js'
import type { QueryShape } from '../../../sql/query-shape.js'
import { orderKeys } from '../order-keys.js'
import { findTieGroups, sortKeys } from '../tie-groups.js'
import { buildUnlimitedSubquery } from './query-text.js'

/** Runs a query on the reference. Returns undefined if it does not return rows. */
export type AskReference = (
  sql: string,
  how?: { readonly isLarge: boolean },
) => Promise<Rows | undefined>

/** The maximum number of rows read to find out what a result may contain. */
export const ALLOWED_ROWS_MAX = 10_000

/** The same for a cursor, whose rows are read once for all its pages. */
const CURSOR_ROWS_MAX = 500_000

export interface Cut {
  readonly sql: string
  readonly shape: QueryShape
  readonly reference: Rows
}

/** Rows with equal sort keys. `start` is the number of rows that are sorted before them. */
interface Tie {
  readonly start: number
  readonly rows: readonly Row[]
}

/** Consecutive positions of a query's unlimited result, each with the rows that can appear there. */
export type RankedRows = readonly Tie[]

/**
 * Returns the rows that LIMIT and OFFSET may choose from, grouped by equal sort keys, or undefined
 * if there are too many.
 */
export async function fetchRowsAroundLimit(
  cut: Cut,
  offset: number,
  ask: AskReference,
): Promise<readonly AllowedPart[] | undefined> {
  if (await isBetweenTies(cut, offset, ask)) return groupResultTies(cut, offset)
  const { length } = cut.reference.rows
  const query = buildRankedQuery(cut, { from: offset, to: offset + length })
  if (!query || length > ALLOWED_ROWS_MAX) return undefined
  const answer = await ask(`${query.sql} LIMIT ${ALLOWED_ROWS_MAX + 1}`)
  if (!answer || answer.rows.length > ALLOWED_ROWS_MAX) return undefined
  return selectParts(groupRowsByRank(answer.rows, cut), offset, length)
}

/** Reads the whole unlimited result. Returns undefined if it has too many rows. */
export async function fetchAllTies(cut: Cut, ask: AskReference): Promise<RankedRows | undefined> {
  const query = buildRankedQuery(cut)
  if (!query) return undefined
  const size = await ask(
    `SELECT count(*) FROM (SELECT 1 FROM ${query.from} LIMIT ${CURSOR_ROWS_MAX + 1}) AS goldeneye_r`,
  )
  if (!size || Number(size.rows[0]?.[0]) > CURSOR_ROWS_MAX) return undefined
  const answer = await ask(query.sql, { isLarge: true })
  return answer && groupRowsByRank(answer.rows, cut)
}

/** Returns the parts of a result that has `length` rows from `offset` on. */
export function selectParts(
  ranked: RankedRows,
  offset: number,
  length: number,
): readonly AllowedPart[] | undefined {
  const first = offset - (ranked[0]?.start ?? 0)
  if (first < 0 || first + length > ranked.length) return undefined
  return [...new Set(ranked.slice(first, first + length))].map(({ start, rows }) => ({
    from: Math.max(0, start - offset),
    to: Math.min(length, start + rows.length - offset),
    rows,
    start,
  }))
}

/** Builds a query for the unlimited rows, each followed by its rank. `range` keeps the ties that reach into it. */
function buildRankedQuery(
  { sql, shape, reference }: Cut,
  range?: { readonly from: number; readonly to: number },
): { readonly sql: string; readonly from: string } | undefined {
  const terms = isOrderByAll(shape) ? [] : (shape.order ?? [])
  const from = buildUnlimitedSubquery(sql, shape, { reference, terms })
  if (!from) return undefined
  const all = reference.columns.map((_, at) => `c${at + 1}`)
  const order = isOrderByAll(shape) ? all : from.terms
  if (order.length === 0) return { sql: `SELECT *, 1 FROM ${from.sql}`, from: from.sql }
  const window = `OVER (ORDER BY ${order.join(', ')})`
  // The default frame ends with the last tied row.
  const end = range?.from ? `count(*) ${window} AS goldeneye_end, ` : ''
  const conditions = [
    ...(range ? [`WHERE goldeneye_rank <= ${range.to}`] : []),
    ...(end ? [`goldeneye_end > ${range?.from}`] : []),
  ]
  const ranked = `SELECT *, ${end}rank() ${window} AS goldeneye_rank FROM ${from.sql}`
  return {
    sql: `SELECT * FROM (${ranked}) AS goldeneye_r ${conditions.join(' AND ')} ORDER BY goldeneye_rank`,
    from: from.sql,
  }
}

/** Also true for `ORDER BY ALL DESC`, because the direction does not affect ties. */
function isOrderByAll({ order }: QueryShape): boolean {
  return order?.length === 1 && order[0]?.[0]?.word === 'ALL'
}

/**
 * Whether the rows just before and after the result have different sort keys. If so, this cheap
 * query saves fetching all ties.
 */
async function isBetweenTies({ sql, shape, reference }: Cut, offset: number, ask: AskReference) {
  const order = orderKeys(shape, reference)
  const limit = shape.limit?.tokens[0]
  if (!order?.isComplete || !limit) return false
  const before = Math.min(1, offset)
  const count = before + reference.rows.length + 1
  const query = sql.slice(shape.tokens[0]?.start, limit.start)
  const answer = await ask(`${query}\nLIMIT ${count} OFFSET ${offset - before}`)
  if (!answer) return false
  const keyOf = sortKeys(reference.columns, order.keys)
  const keys = answer.rows.map(keyOf)
  const isCutBefore = before === 1 && keys[0] === keys[1]
  return !isCutBefore && (keys.length < count || keys.at(-1) !== keys.at(-2))
}

/** Groups the result's own rows. No tie group is split, so the result contains each group completely. */
function groupResultTies({ shape, reference }: Cut, offset: number): readonly AllowedPart[] {
  return findTieGroups(reference, orderKeys(shape, reference)?.keys ?? []).map(({ from, to }) => ({
    from,
    to,
    rows: reference.rows.slice(from, to),
    start: offset + from,
  }))
}

/** Groups rows by their rank, which is the one-based position of the first row of their tie group. */
function groupRowsByRank(ranked: readonly Row[], { reference }: Cut): RankedRows {
  return [...Map.groupBy(ranked, (row) => Number(row.at(-1)) - 1)].flatMap(([start, group]) => {
    const tie = { start, rows: group.map((row) => row.slice(0, reference.columns.length)) }
    return group.map(() => tie)
  })
}

/** Returns the rows that DISTINCT ON may choose from: those tied for first place in their group. */
export async function fetchDistinctOnCandidates(
  { sql, shape, reference }: Cut,
  ask: AskReference,
): Promise<readonly AllowedPart[] | undefined> {
  if (typeof shape.distinct === 'string') return undefined
  const { on } = shape.distinct
  const from = buildUnlimitedSubquery(sql, shape, {
    reference,
    terms: [...on, ...(shape.order ?? [])],
  })
  if (!from || isOrderByAll(shape)) return undefined
  const [groups, order] = [from.terms.slice(0, on.length), from.terms.slice(on.length)]
  const by = order.length > 0 ? ` ORDER BY ${order.join(', ')}` : ''
  const window = `rank() OVER (PARTITION BY ${groups.join(', ')}${by})`
  const answer = await ask(
    `SELECT * FROM (SELECT *, ${window} AS goldeneye_rank FROM ${from.sql}) AS goldeneye_r ` +
      `WHERE goldeneye_rank = 1 LIMIT ${ALLOWED_ROWS_MAX + 1}`,
  )
  if (!answer || answer.rows.length > ALLOWED_ROWS_MAX) return undefined
  const rows = answer.rows.map((row) => row.slice(0, reference.columns.length))
  return [{ from: 0, to: reference.rows.length, rows }]
}
