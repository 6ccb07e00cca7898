import type { Rows } from '../../../core/outcome.js'
import { normalizeIdentifier } from '../../../sql/identifiers.js'
import { getTokenEnd } from '../../../sql/lexer.js'
import type { QueryShape } from '../../../sql/query-shape.js'
import { findClosingBracket, type PlacedToken } from '../../../sql/query-tokens.js'
import { resolveResultColumn, stripSortDirection } from '../order-keys.js'
import { getPlainColumnName } from '../select-items.js'

type Tokens = readonly PlacedToken[]

/** Returns the source text of consecutive tokens, or an empty string if there are none. */
export function sliceTokenText(sql: string, tokens: Tokens): string {
  const [first, last] = [tokens[0], tokens.at(-1)]
  return first && last ? sql.slice(first.start, getTokenEnd(last)) : ''
}

/** A query rewritten as a subquery, and how the outer query refers to its terms. */
export interface Subquery {
  /** The text to put after FROM. Its columns are named c1, c2 and so on. */
  readonly sql: string
  readonly terms: readonly string[]
}

/**
 * Strips DISTINCT ON, ORDER BY and LIMIT from a query and exposes their terms as columns. Returns
 * undefined if that would change its meaning.
 */
export function buildUnlimitedSubquery(
  sql: string,
  shape: QueryShape,
  { reference, terms }: { readonly reference: Rows; readonly terms: readonly Tokens[] },
): Subquery | undefined {
  const hidden: string[] = []
  const width = reference.columns.length
  const names = terms.map((term) => {
    const plain = stripSortDirection(term)
    const column = resolveResultColumn(plain, shape, reference)
    if (column === undefined) hidden.push(sliceTokenText(sql, plain))
    const place = column ?? width + hidden.length - 1
    return `c${place + 1} ${sliceTokenText(sql, term.slice(plain.length))}`.trim()
  })
  if (hidden.length > 0 && !canAddColumns(sql, shape, terms)) return undefined
  const columns = Array.from({ length: width + hidden.length }, (_, at) => `c${at + 1}`)
  const text = buildSubqueryBody(sql, shape, hidden)
  return { sql: `(${text}\n) AS goldeneye_q(${columns.join(', ')})`, terms: names }
}

/**
 * Returns the text before ORDER BY or LIMIT, without DISTINCT ON and with extra columns after the
 * SELECT items.
 */
function buildSubqueryBody(sql: string, shape: QueryShape, hidden: readonly string[]): string {
  const { tokens } = shape
  const start = tokens[0]?.start ?? 0
  const end = startOfTail(shape) ?? sql.length
  const on = typeof shape.distinct === 'string' ? undefined : findDistinctOnRange(shape)
  const last = shape.arms[0]?.at(-1)?.at(-1)
  const items = hidden.length > 0 && last ? getTokenEnd(last) : end
  const before = on ? sql.slice(start, on.from) + sql.slice(on.to, items) : sql.slice(start, items)
  const added = hidden.map((term) => `, (${term})`).join('')
  return `${before}${added}${sql.slice(items, end)}`
}

function startOfTail({ tokens, order, limit }: QueryShape): number | undefined {
  const [first] = order?.[0] ?? []
  const by = first ? tokens.indexOf(first) : -1
  const starts = [tokens[by - 2]?.start, limit?.tokens[0]?.start].filter((at) => at !== undefined)
  const last = tokens.at(-1)
  return starts.length > 0 ? Math.min(...starts) : last && getTokenEnd(last)
}

function findDistinctOnRange({ tokens }: QueryShape) {
  const top = tokens[0]?.depth
  const at = tokens.findIndex(
    ({ word, depth }, index) =>
      word === 'DISTINCT' && depth === top && tokens[index + 1]?.word === 'ON',
  )
  const close = tokens[findClosingBracket(tokens, at + 2)]
  return { from: tokens[at]?.start ?? 0, to: close ? getTokenEnd(close) : 0 }
}

/**
 * Whether the terms can be added as SELECT items without changing the rows or their meaning. In
 * ORDER BY, an alias takes precedence over a column.
 */
function canAddColumns(sql: string, shape: QueryShape, terms: readonly Tokens[]): boolean {
  const [items] = shape.arms
  const last = items?.at(-1)?.at(-1)
  const isWritten = last !== undefined && sql.startsWith(last.text, last.start)
  if (!items || !isWritten || shape.arms.length !== 1 || shape.distinct === 'all') return false
  if (shape.elsewhere.some(({ word }, at) => word === 'ALL' && isAfterBy(shape.elsewhere, at))) {
    return false
  }
  const aliases = new Set(
    items.flatMap((item) =>
      getPlainColumnName(item) === undefined ? [normalizeIdentifier(item.at(-1)?.text)] : [],
    ),
  )
  return terms.every((term) => term.every((token) => !aliases.has(normalizeIdentifier(token.text))))
}

function isAfterBy(tokens: Tokens, at: number): boolean {
  return tokens[at - 1]?.word === 'BY'
}
