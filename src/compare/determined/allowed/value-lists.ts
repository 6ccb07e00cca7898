import { CHOOSING_ANY } from '../../../sql/function-classes.js'
import { findClosingBracket, type PlacedToken, splitAtCommas } from '../../../sql/query-tokens.js'
import { findWindowAfter } from '../unordered-calls.js'
import { sliceTokenText } from './query-text.js'

type Tokens = readonly PlacedToken[]

/** An expression that replaces a call and evaluates to the list of all values that the call may return. */
export interface ValueList {
  readonly sql: string
  /** The replaced tokens, including FILTER and OVER. */
  readonly call: Tokens
  /** An expression for the number of input rows. Absent if that equals the number of result rows. */
  readonly size?: string
  readonly isNumbering?: true
}

/** Returns undefined if the item does not start with a supported call. */
export function buildValueList(sql: string, item: Tokens): ValueList | undefined {
  const name = item[0]?.text.toLowerCase() ?? ''
  if (item[1]?.text !== '(') return undefined
  const close = findClosingBracket(item, 1)
  const window = findWindowAfter(item, close)
  if (window) {
    if (name !== 'row_number' || !window.specification) return undefined
    const call = item.slice(0, window.end + 1)
    return {
      sql: buildRowNumberRangeSql(sliceTokenText(sql, window.specification)),
      call,
      isNumbering: true,
    }
  }
  const inside = item.slice(2, close)
  if (inside.some(({ word }) => word === 'ORDER' || word === 'DISTINCT')) return undefined
  const filter =
    item[close + 1]?.word === 'FILTER' ? findClosingBracket(item, close + 2) : undefined
  const condition = filter === undefined ? '' : sliceTokenText(sql, item.slice(close + 4, filter))
  const values = splitAtCommas(inside).map((argument) => sliceTokenText(sql, argument))
  const list = buildListExpression(name, values, condition)
  const size = `count(*)${printFilterClause([condition])}`
  if (list === undefined) return undefined
  return { sql: list, call: item.slice(0, (filter ?? close) + 1), size }
}

function buildListExpression(
  name: string,
  values: readonly string[],
  condition: string,
): string | undefined {
  const [value = '', key = ''] = values
  const isExtreme = /^arg_?(min|max)(_null)?$|^(min|max)_by$/.test(name)
  if (isExtreme && values.length === 2) {
    const isNullKept = name.endsWith('_null')
    const rows = printFilterClause([
      condition,
      printIsNotNull(key),
      isNullKept ? '' : printIsNotNull(value),
    ])
    return buildValuesAtExtremeSql(/min/.test(name) ? 'min' : 'max', { value, key, rows })
  }
  if (values.length !== 1) return undefined
  const known = printFilterClause([condition, printIsNotNull(value)])
  if (name === 'any_value') return `list(DISTINCT ${value})${known}`
  if (name === 'mode') return buildMostFrequentSql(`histogram(${value})${known}`)
  return CHOOSING_ANY.has(name)
    ? `list(DISTINCT ${value})${printFilterClause([condition])}`
    : undefined
}

function printIsNotNull(value: string): string {
  return `${value} IS NOT NULL`
}

function printFilterClause(conditions: readonly string[]): string {
  const given = conditions.filter((one) => one !== '').map((one) => `(${one})`)
  return given.length > 0 ? ` FILTER (WHERE ${given.join(' AND ')})` : ''
}

function buildValuesAtExtremeSql(
  extreme: 'min' | 'max',
  { value, key, rows }: { readonly value: string; readonly key: string; readonly rows: string },
): string {
  const pairs = `list(DISTINCT struct_pack(v := ${value}, k := ${key}))${rows}`
  const best = `list_filter(${pairs}, lambda p: p.k = ${extreme}(${key})${rows})`
  return `list_transform(${best}, lambda p: p.v)`
}

function buildMostFrequentSql(histogram: string): string {
  const most = `list_max(map_values(${histogram}))`
  const entries = `list_filter(map_entries(${histogram}), lambda e: e.value = ${most})`
  return `list_transform(${entries}, lambda e: e.key)`
}

/**
 * Tied rows may get any number in their group's range, which starts at their rank and has one
 * number per tied row.
 */
function buildRowNumberRangeSql(specification: string): string {
  const peers = `count(*) OVER (${specification} RANGE BETWEEN CURRENT ROW AND CURRENT ROW)`
  const rank = `rank() OVER (${specification})`
  return `range(${rank}, ${rank} + ${peers})`
}
