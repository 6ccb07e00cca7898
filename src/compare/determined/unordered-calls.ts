import type { CellRule } from '../../core/statement.js'
import {
  CHOOSING,
  CHOOSING_ANY,
  ESTIMATING,
  FLOAT_ULPS,
  FLOAT_UNBOUNDED,
  GATHERING,
  ORDER_INSENSITIVE,
  POSITIONAL,
} from '../../sql/function-classes.js'
import { findClosingBracket, type PlacedToken, splitAtCommas } from '../../sql/query-tokens.js'
import { stripSortDirection } from './order-keys.js'

type Tokens = readonly PlacedToken[]

/** A function call whose value depends on more than its arguments, and the rule by which it can still be compared. */
export interface UnorderedCall {
  readonly kind: 'gathered' | 'chosen' | 'estimate' | 'float' | 'window'
  readonly name: string
  readonly rule: CellRule
  /** Whether the call is the whole SELECT item, apart from an alias, so that the cell is its value. */
  readonly isWhole: boolean
}

/**
 * Whether a window's ORDER BY gives every row a distinct sort key. It receives the tokens inside
 * OVER (...).
 */
export type IsProvenWindow = (specification: Tokens) => boolean

export function findUnorderedCalls(
  tokens: Tokens,
  isProvenWindow: IsProvenWindow,
): readonly UnorderedCall[] {
  return tokens.flatMap((token, at) => {
    if (tokens[at + 1]?.text !== '(' || token.kind === 'operator') return []
    const found = readUnorderedCall(tokens, at, isProvenWindow)
    return found && !isOrderIgnoredByCaller(tokens, at, found) ? [found] : []
  })
}

function readUnorderedCall(
  tokens: Tokens,
  at: number,
  isProvenWindow: IsProvenWindow,
): UnorderedCall | undefined {
  const name = tokens[at]?.text.toLowerCase() ?? ''
  const close = findClosingBracket(tokens, at + 1)
  const window = findWindowAfter(tokens, close)
  const end = window?.end ?? close
  const call = { name, isWhole: at === 0 && isOnlyAlias(tokens, end) }
  if (window) {
    const inAnyOrder = POSITIONAL.has(name) || isGatheringRows(name) || window.countsRows
    if (inAnyOrder && !(window.specification && isProvenWindow(window.specification))) {
      return { kind: 'window', rule: 'any', ...call }
    }
  } else {
    const rule = classifyUnorderedFunction(name)
    const isOrdered = sortsOwnInput(tokens, at + 1, close)
    if (rule && !isOrdered) return { ...rule, ...call }
  }
  return classifyFloatCall(name, call)
}

function classifyUnorderedFunction(name: string): Pick<UnorderedCall, 'kind' | 'rule'> | undefined {
  if (GATHERING.has(name)) return { kind: 'gathered', rule: 'bag' }
  if (CHOOSING.has(name)) return { kind: 'chosen', rule: 'presence' }
  if (CHOOSING_ANY.has(name)) return { kind: 'chosen', rule: 'any' }
  if (ESTIMATING.has(name)) return { kind: 'estimate', rule: 'presence' }
  return undefined
}

function isGatheringRows(name: string): boolean {
  return GATHERING.has(name) || CHOOSING.has(name) || CHOOSING_ANY.has(name)
}

function classifyFloatCall(
  name: string,
  call: Pick<UnorderedCall, 'name' | 'isWhole'>,
): UnorderedCall | undefined {
  if (FLOAT_UNBOUNDED.has(name)) return { kind: 'float', rule: 'presence', ...call }
  const ulps = FLOAT_ULPS.get(name)
  return ulps === undefined ? undefined : { kind: 'float', rule: { ulps }, ...call }
}

/**
 * Whether an aggregate sorts its input by the aggregated value, so that tied rows are
 * interchangeable. WITHIN GROUP always does.
 */
function sortsOwnInput(tokens: Tokens, open: number, close: number): boolean {
  const inside = tokens.slice(open + 1, close)
  const depth = (tokens[open]?.depth ?? 0) + 1
  const at = inside.findIndex((token) => token.depth === depth && token.word === 'ORDER')
  if (at < 0) return tokens[close + 1]?.word === 'WITHIN'
  const [first = []] = splitAtCommas(inside.slice(0, at))
  const gathered = joinTokenTexts(first[0]?.word === 'DISTINCT' ? first.slice(1) : first)
  const terms = splitAtCommas(inside.slice(at + 2)).map(stripSortDirection)
  return terms.some((term) => joinTokenTexts(term) === gathered)
}

function joinTokenTexts(tokens: Tokens): string {
  return tokens.map(({ text, word }) => word || text).join(' ')
}

/**
 * Finds the OVER clause after a call, skipping any FILTER. For a named window, `specification` is
 * undefined.
 */
export function findWindowAfter(tokens: Tokens, close: number) {
  let at = close + 1
  for (;;) {
    const word = tokens[at]?.word ?? ''
    if (word === 'FILTER') at = findClosingBracket(tokens, at + 1) + 1
    else if (['IGNORE', 'RESPECT', 'NULLS'].includes(word)) at += 1
    else break
  }
  if (tokens[at]?.word !== 'OVER') return undefined
  if (tokens[at + 1]?.text !== '(') {
    return { specification: undefined, countsRows: true, end: at + 1 }
  }
  const end = findClosingBracket(tokens, at + 1)
  const specification = tokens.slice(at + 2, end)
  return { specification, countsRows: specification.some(({ word }) => word === 'ROWS'), end }
}

/** Whether the enclosing function ignores the order of the list, as in `list_sort(list(x))`. */
function isOrderIgnoredByCaller(tokens: Tokens, at: number, { kind }: UnorderedCall): boolean {
  if (kind !== 'gathered' || tokens[at - 1]?.text !== '(') return false
  return ORDER_INSENSITIVE.has(tokens[at - 2]?.text.toLowerCase() ?? '')
}

/** Whether only `FILTER (...)` and an alias follow. */
function isOnlyAlias(tokens: Tokens, end: number): boolean {
  let at = end + 1
  if (tokens[at]?.word === 'FILTER') at = findClosingBracket(tokens, at + 1) + 1
  const rest = tokens.slice(at)
  if (rest.length === 2) return rest[0]?.word === 'AS'
  return rest.length === 0 || (rest.length === 1 && rest[0]?.kind !== 'operator')
}

export function explainUnorderedCall({ kind, name }: UnorderedCall): string {
  switch (kind) {
    case 'float':
      return `${name}() of floating-point numbers depends on the order of addition`
    case 'estimate':
      return `${name}() is an estimate`
    case 'window':
      return `${name}() over an order with ties`
    default:
      return `${name}() without an ORDER BY on its arguments`
  }
}
