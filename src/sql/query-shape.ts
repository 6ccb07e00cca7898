import { memoizeByText } from './cached-by-text.js'
import {
  findClosingBracket,
  type PlacedToken,
  placedTokens,
  splitAtCommas,
} from './query-tokens.js'

type Tokens = readonly PlacedToken[]

/**
 * The clauses that decide how deterministic a statement's result is, found from its tokens without
 * a full parse.
 */
export interface QueryShape {
  readonly tokens: Tokens
  /**
   * The SELECT items of each branch of a set operation. Undefined for a branch whose items cannot
   * be found.
   */
  readonly arms: readonly (readonly Tokens[] | undefined)[]
  /** Whether the branches are joined only by UNION ALL, so that columns match by position. */
  readonly isUnionAll: boolean
  /** Everything but the SELECT items and the last ORDER BY: WITH, FROM, WHERE, GROUP BY, ... */
  readonly elsewhere: Tokens
  readonly order: readonly Tokens[] | undefined
  readonly distinct: 'no' | 'all' | { readonly on: readonly Tokens[] }
  readonly limit: LimitClause | undefined
  /** Whether there is a QUALIFY, which filters rows by the value of window functions. */
  readonly hasQualify: boolean
}

/** `count` is infinite for OFFSET without LIMIT, and undefined if it is not a plain number. */
interface LimitClause {
  readonly count: number | undefined
  readonly hasOffset: boolean
  /** The number of skipped rows. Undefined if it is not a plain number. */
  readonly offset: number | undefined
  /** From the first word of the clause to the end of the statement. */
  readonly tokens: Tokens
}

const BODIES = new Set(['SELECT', 'FROM', 'VALUES', 'TABLE', 'INSERT', 'UPDATE', 'DELETE', 'MERGE'])
const SET_OPERATORS = new Set(['UNION', 'EXCEPT', 'INTERSECT'])
const ENDS_ITEMS = new Set([
  ...['FROM', 'WHERE', 'GROUP', 'HAVING', 'WINDOW', 'QUALIFY', 'ORDER', 'LIMIT', 'OFFSET'],
  ...['FETCH', 'USING', 'SAMPLE', 'TABLESAMPLE', ';'],
])
const LIMITS = new Set(['LIMIT', 'OFFSET', 'FETCH'])

/**
 * Splits a statement into its clauses. It never guesses: a branch that it cannot analyze is
 * undefined in `arms`.
 */
export const queryShape = memoizeByText(parseQueryShape)

/** Returns the text before the final LIMIT or OFFSET, which all pages of one query share. */
export function stripLimit(sql: string): string {
  return sql.slice(0, queryShape(sql).limit?.tokens[0]?.start).trimEnd()
}

function parseQueryShape(sql: string): QueryShape {
  const tokens = stripOuterParentheses(placedTokens(sql))
  const top = tokens[0]?.depth ?? 0
  const isTop = (token: PlacedToken): boolean => token.depth === top
  const body = Math.max(
    0,
    tokens.findIndex((token) => isTop(token) && BODIES.has(token.word)),
  )
  const tail = findOrderAndLimit(tokens, body)
  const arms = splitSetOperationArms(tokens.slice(body, tail.start), top)
  const parsed = arms.lists.map((arm) => parseSelectList(arm, top))
  const inItems = new Set(parsed.flatMap(({ items = [] }) => items.flat()))
  return {
    tokens,
    arms: parsed.map(({ items }) => items),
    isUnionAll: arms.isUnionAll,
    elsewhere: tokens.slice(0, tail.start).filter((token) => !inItems.has(token)),
    order: tail.order,
    distinct: parsed.length === 1 ? (parsed[0]?.distinct ?? 'no') : 'no',
    limit: tail.limit,
    hasQualify: tokens.some((token) => isTop(token) && token.word === 'QUALIFY'),
  }
}

function stripOuterParentheses(tokens: Tokens): Tokens {
  let [first, last] = [0, tokens.length - 1]
  while (
    last > first + 1 &&
    tokens[first]?.text === '(' &&
    findClosingBracket(tokens, first) === last
  )
    [first, last] = [first + 1, last - 1]
  return tokens.slice(first, last + 1)
}

/** Finds the ORDER BY and LIMIT outside all parentheses, which apply to the whole statement. */
function findOrderAndLimit(tokens: Tokens, from: number) {
  const top = tokens[0]?.depth ?? 0
  const find = (matches: (token: PlacedToken, at: number) => boolean): number =>
    tokens.findIndex((token, at) => at >= from && token.depth === top && matches(token, at))
  const order = find(({ word }, at) => word === 'ORDER' && tokens[at + 1]?.word === 'BY')
  const limit = find(({ word }, at) => at > 0 && LIMITS.has(word) && isClause(tokens, at))
  const starts = [order, limit].filter((at) => at >= 0)
  const orderEnd = limit > order ? limit : findClauseEnd(tokens, order, top)
  return {
    start: starts.length > 0 ? Math.min(...starts) : tokens.length,
    order: order < 0 ? undefined : splitAtCommas(tokens.slice(order + 2, orderEnd)),
    limit: limit < 0 ? undefined : { ...limitOf(tokens, top), tokens: tokens.slice(limit) },
  }
}

/**
 * Distinguishes `LIMIT 3` from a column named `limit`, which is followed by a comma, an operator or
 * nothing.
 */
function isClause(tokens: Tokens, at: number): boolean {
  const next = tokens[at + 1]
  return next !== undefined && (next.kind !== 'operator' || next.text === '(')
}

function findClauseEnd(tokens: Tokens, from: number, top: number): number {
  const at = tokens.findIndex(
    (token, index) => index > from && token.depth === top && ['USING', ';'].includes(token.word),
  )
  return at < 0 ? tokens.length : at
}

function limitOf(tokens: Tokens, top: number): Omit<LimitClause, 'tokens'> {
  const clause = (words: readonly string[]): number =>
    tokens.findLastIndex(
      (token, at) => token.depth === top && words.includes(token.word) && isClause(tokens, at),
    )
  const at = clause(['LIMIT', 'FETCH'])
  const offsetAt = clause(['OFFSET'])
  const skipped = offsetAt < 0 ? 0 : parseIntegerToken(tokens[offsetAt + 1])
  const offset = { hasOffset: offsetAt >= 0, offset: skipped }
  if (at < 0) return { count: Number.POSITIVE_INFINITY, ...offset }
  const [, number, next] = tokens.slice(at)
  const isPlain = number?.kind === 'number' && next?.text !== '%' && next?.word !== 'PERCENT'
  return { count: isPlain ? Number(number.text) : undefined, ...offset }
}

function parseIntegerToken(token: PlacedToken | undefined): number | undefined {
  return token && /^\d+$/.test(token.text) ? Number(token.text) : undefined
}

function splitSetOperationArms(tokens: Tokens, top: number) {
  const lists: PlacedToken[][] = [[]]
  let isUnionAll = true
  for (const [at, token] of tokens.entries()) {
    const before = tokens[at - 1]?.word ?? ''
    if (token.depth === top && SET_OPERATORS.has(token.word) && tokens[at - 1]?.text !== '.') {
      lists.push([])
      isUnionAll &&= token.word === 'UNION' && tokens[at + 1]?.word === 'ALL'
      isUnionAll &&= tokens[at + 2]?.word !== 'BY'
    } else if (!(SET_OPERATORS.has(before) && ['ALL', 'DISTINCT', 'BY'].includes(token.word))) {
      lists.at(-1)?.push(token)
    }
  }
  return { lists, isUnionAll }
}

function parseSelectList(
  arm: Tokens,
  top: number,
): {
  readonly items: readonly Tokens[] | undefined
  readonly distinct: QueryShape['distinct']
} {
  const isTop = (token: PlacedToken): boolean => token.depth === top
  const find = (word: string) => arm.findIndex((token) => isTop(token) && token.word === word)
  // INSERT ... SELECT ... RETURNING returns the items of RETURNING, not those of SELECT.
  const returning = find('RETURNING')
  const at = returning >= 0 ? returning : find('SELECT')
  if (at < 0) return { items: isWhole(arm) ? [[STAR]] : undefined, distinct: 'no' }
  const { distinct, next } = parseDistinctClause(arm, at + 1)
  const end = arm.findIndex(
    (token, index) =>
      index >= next && isTop(token) && ENDS_ITEMS.has(token.word) && !isDistinctFrom(arm, index),
  )
  return { items: splitAtCommas(arm.slice(next, end < 0 ? arm.length : end)), distinct }
}

const STAR: PlacedToken = { kind: 'operator', text: '*', start: 0, depth: 0, word: '*' }

function isWhole(arm: Tokens): boolean {
  return arm[0]?.word === 'FROM' || arm[0]?.word === 'TABLE'
}

/** The FROM of `a IS DISTINCT FROM b` does not begin a FROM clause. */
function isDistinctFrom(tokens: Tokens, at: number): boolean {
  return tokens[at]?.word === 'FROM' && tokens[at - 1]?.word === 'DISTINCT'
}

function parseDistinctClause(arm: Tokens, at: number) {
  if (arm[at]?.word !== 'DISTINCT') {
    return { distinct: 'no' as const, next: arm[at]?.word === 'ALL' ? at + 1 : at }
  }
  if (arm[at + 1]?.word !== 'ON') return { distinct: 'all' as const, next: at + 1 }
  const close = findClosingBracket(arm, at + 2)
  return { distinct: { on: splitAtCommas(arm.slice(at + 3, close)) }, next: close + 1 }
}
