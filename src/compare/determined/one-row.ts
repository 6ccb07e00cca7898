import { queryShape } from '../../sql/query-shape.js'
import { findClosingBracket, type PlacedToken } from '../../sql/query-tokens.js'

const AGGREGATES: ReadonlySet<string> = new Set(['COUNT', 'SUM', 'AVG', 'MIN', 'MAX'])
const CHANGES_ROW_COUNT: ReadonlySet<string> = new Set(['GROUP', 'HAVING'])

/** Whether a query always returns exactly one row, because it selects only ungrouped aggregates. */
export function hasOneRow(sql: string): boolean {
  const { tokens, arms, elsewhere, limit, hasQualify } = queryShape(sql)
  const [items] = arms
  if (arms.length !== 1 || !items?.length || limit || hasQualify) return false
  const top = tokens[0]?.depth ?? 0
  const isFiltered = elsewhere.some(
    ({ depth, word }) => depth === top && CHANGES_ROW_COUNT.has(word),
  )
  return !isFiltered && items.every(isAggregate)
}

/** Matches `count(*)` and `count(*) AS n`, but not `count(*) OVER ()`. */
function isAggregate(item: readonly PlacedToken[]): boolean {
  const [name, bracket] = item
  if (!name || !AGGREGATES.has(name.word) || bracket?.text !== '(') return false
  const rest = item.slice(findClosingBracket(item, 1) + 1)
  return rest.length === 0 || (rest.length === 2 && rest[0]?.word === 'AS')
}
