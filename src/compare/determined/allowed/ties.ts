import type { AllowedPart } from '../../../core/allowed-rows.js'
import { groupBy } from '../../../core/group-by.js'
import type { Row, Rows } from '../../../core/outcome.js'
import type { QueryShape } from '../../../sql/query-shape.js'
import { orderKeys } from '../order-keys.js'
import { findTieGroups, sortKeys } from '../tie-groups.js'
import { buildUnlimitedSubquery } from './query-text.js'

/** Runs a query on the reference. Returns undefined if it does not return rows. */
export type AskReference = (sql: string) => Promise<Rows | undefined>

/** The maximum number of rows read to find out what a result may contain. */
export const ALLOWED_ROWS_MAX = 10_000

interface Cut {
  readonly sql: string
  readonly shape: QueryShape
  readonly reference: Rows
}

/**
 * Returns the rows that LIMIT and OFFSET may choose from, grouped by equal sort keys, or undefined
 * if there are too many.
 */
export async function fetchRowsAroundLimit(
  cut: Cut,
  ask: AskReference,
): Promise<readonly AllowedPart[] | undefined> {
  const { sql, shape, reference } = cut
  const offset = shape.limit?.offset
  const last = (offset ?? 0) + reference.rows.length
  if (offset === undefined || last > ALLOWED_ROWS_MAX) return undefined
  if (await isBetweenTies(cut, offset, ask)) return groupResultTies(cut)
  const terms = isOrderByAll(shape) ? [] : (shape.order ?? [])
  const from = buildUnlimitedSubquery(sql, shape, { reference, terms })
  if (!from) return undefined
  const all = reference.columns.map((_, at) => `c${at + 1}`)
  const order = isOrderByAll(shape) ? all : from.terms
  const rank = order.length > 0 ? `rank() OVER (ORDER BY ${order.join(', ')})` : '1'
  const answer = await ask(
    `SELECT * FROM (SELECT *, ${rank} AS goldeneye_rank FROM ${from.sql}) AS goldeneye_r ` +
      `WHERE goldeneye_rank <= ${last} ORDER BY goldeneye_rank LIMIT ${ALLOWED_ROWS_MAX + 1}`,
  )
  if (!answer || answer.rows.length > ALLOWED_ROWS_MAX) return undefined
  return groupRowsByRank(answer.rows, { offset, reference })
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
function groupResultTies({ shape, reference }: Cut): readonly AllowedPart[] {
  const groups = findTieGroups(reference, orderKeys(shape, reference)?.keys ?? [])
  return groups.map(({ from, to }) => ({ from, to, rows: reference.rows.slice(from, to) }))
}

/** Groups rows by their rank, which is the one-based position of the first row of their tie group. */
function groupRowsByRank(
  rows: readonly Row[],
  { offset, reference }: { readonly offset: number; readonly reference: Rows },
): readonly AllowedPart[] {
  const ties = groupBy(rows, (row) => Number(row.at(-1)) - 1 - offset)
  return [...ties].flatMap(([place, tie]) => {
    const [from, to] = [Math.max(0, place), Math.min(reference.rows.length, place + tie.length)]
    const own = tie.map((row) => row.slice(0, reference.columns.length))
    return from < to ? [{ from, to, rows: own }] : []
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
