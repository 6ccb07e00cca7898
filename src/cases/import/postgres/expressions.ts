import type {
  A_Const,
  A_Expr,
  Node,
  RangeFunction,
  SelectStmt,
  TypeCast,
  TypeName,
} from 'libpg-query'
import { quoteString } from '../../../sql/identifiers.js'
import { extractNameParts } from './names.js'
import { hasMatchingProperty, type Source, unwrapNode, walkTree } from './source.js'
import type { Types } from './types.js'

/** Rewrites types, array and bytea literals, `unnest(a, b)` and `FOR UPDATE` so that DuckDB accepts them. */
export function rewriteExpressions(
  source: Source,
  types: Types,
  tree: unknown = source.tree,
): void {
  walkTree(tree, (name, node) => {
    // The name says which type of node it is.
    const value = node as TypeCast & TypeName & A_Const & A_Expr & RangeFunction & SelectStmt
    if (name === 'TypeCast' && removeRegclassCast(source, value)) return 'skip'
    if (name === 'TypeCast') rewriteCastLiteral(source, value)
    if (name === 'typeName' || name === 'TypeName')
      if (!Array.isArray(value)) types.edit(source, value)
    if (name === 'A_Const' && value.bsval) rewriteBitLiteral(source, value)
    if (name === 'A_Expr') rewriteArrayTest(source, value)
    if (name === 'RangeFunction') rewriteMultiUnnest(source, value)
    if (name === 'lockingClause') removeLockingClauses(source)
    if (name === 'SelectStmt' && types.isPostgres) extendGroupBy(source, value)
    return undefined
  })
}

/**
 * Removes the cast in `nextval('s'::regclass)`, because DuckDB takes a plain string. Returns
 * whether it did.
 */
function removeRegclassCast(source: Source, { typeName, location }: TypeCast): boolean {
  const from = source.at(location)
  if (extractNameParts(typeName?.names).at(-1) !== 'regclass' || source.word(from) !== '::')
    return false
  source.replace({ from, to: source.nameEnd(from + 1) }, '')
  return true
}

function rewriteCastLiteral(source: Source, { arg, typeName }: TypeCast): void {
  const name = extractNameParts(typeName?.names).at(-1)
  const constant = unwrapNode('A_Const', arg)
  if (constant?.sval === undefined) return
  const from = source.at(constant.location)
  const value = rewriteLiteral(constant.sval.sval ?? '', {
    isList: typeName?.arrayBounds !== undefined,
    isBytes: name === 'bytea',
    hasZone: name === 'timestamptz',
  })
  if (value) source.replace({ from, to: from + 1 }, value.text, value.side)
}

/**
 * Rewrites bytea literals without a cast, such as a logged parameter of `SET photo = $1`. The
 * caller must know that they are bytea.
 */
export function rewriteByteaLiterals(source: Source): void {
  for (const [from, { kind, text }] of source.tokens.entries()) {
    const isCast = source.word(from + 1) === '::' || source.word(from - 2) === 'CAST'
    const bytes =
      kind === 'string' && !isCast ? rewriteLiteral(text.slice(1, -1), BYTES) : undefined
    if (bytes) source.replace({ from, to: from + 1 }, bytes.text, bytes.side)
  }
}

const BYTES = { isList: false, isBytes: true, hasZone: false }

/** Rewrites `B'101'`, which DuckDB reads as the string `b101`. */
function rewriteBitLiteral(source: Source, { bsval, location }: A_Const): void {
  const from = source.at(location)
  const digits = bsval?.bsval ?? ''
  if (digits.startsWith('b')) source.replace({ from, to: from + 1 }, quoteString(digits.slice(1)))
}

interface ValueKind {
  readonly isList: boolean
  readonly isBytes: boolean
  readonly hasZone: boolean
}

/** Rewrites an array, bytea or timestamptz literal for DuckDB. Returns undefined if no change is needed. */
export function rewriteLiteral(text: string, { isList, isBytes, hasZone }: ValueKind) {
  const list = isList ? toArrayConstructor(text) : undefined
  if (list !== undefined) return { text: list, side: 'both' } as const
  // SQL editors write `2026-01-02 03:04:05 +00:00`, but DuckDB allows no space before the offset.
  const zoned = hasZone ? /^(.*:[\d.]+) ([+-]\d\d(?::?\d\d)?)$/.exec(text) : null
  if (zoned) return { text: quoteString(`${zoned[1]}${zoned[2]}`), side: 'both' } as const
  // PostgreSQL's `\x00ff` is `\x00\xff` in DuckDB.
  const hex = isBytes ? /^\\x((?:[0-9a-f]{2})*)$/i.exec(text)?.[1] : undefined
  if (hex === undefined) return undefined
  return { text: quoteString(hex.replaceAll(/../g, '\\x$&')), side: 'duckdb' } as const
}

/**
 * Converts `{a,"b c",NULL}` to `ARRAY['a','b c',NULL]`. Returns undefined unless it is a
 * one-dimensional array.
 */
export function toArrayConstructor(text: string): string | undefined {
  const inside = /^\{([\s\S]*)\}$/.exec(text)?.[1]
  if (inside === undefined) return undefined
  const elements: string[] = []
  const element =
    /(?:\s*"([^"\\]*(?:\\[\s\S][^"\\]*)*)"\s*|(?=[^,])([^",{}\\]*(?:\\[\s\S][^",{}\\]*)*))(,|$)/y
  while (element.lastIndex < inside.length) {
    const [, quoted, plain = '', comma] = element.exec(inside) ?? []
    if (comma === undefined) return undefined
    const isNull = quoted === undefined && /^null$/i.test(plain.trim())
    const value = (quoted ?? plain.trim()).replaceAll(/\\([\s\S])/g, '$1')
    elements.push(isNull ? 'NULL' : quoteString(value))
  }
  return `ARRAY[${elements.join(',')}]`
}

/** Rewrites `k = ANY('{1,2}')` to `k IN ('1','2')`, where DuckDB too converts each string to the type of `k`. */
function rewriteArrayTest(source: Source, { kind, name, rexpr, location }: A_Expr): void {
  const test = ARRAY_TESTS[`${extractNameParts(name).join()} ${kind}`]
  const text = unwrapNode('A_Const', rexpr)?.sval?.sval
  const elements = text === undefined ? undefined : toArrayConstructor(text)?.slice(6, -1)
  const from = source.at(location)
  if (!test || elements === undefined || source.word(from + 4) !== ')') return
  if (elements === '') source.replace({ from: from + 3, to: from + 4 }, '[]', 'duckdb')
  else source.replace({ from, to: from + 5 }, ` ${test} (${elements})`, 'duckdb')
}

const ARRAY_TESTS: Readonly<Record<string, string>> = {
  '= AEXPR_OP_ANY': 'IN',
  '<> AEXPR_OP_ALL': 'NOT IN',
}

/** Rewrites `FROM unnest(a, b)`, because DuckDB unnests several lists only in a select list. */
function rewriteMultiUnnest(source: Source, { functions = [] }: RangeFunction): void {
  const call = unwrapNode('FuncCall', unwrapNode('List', functions[0])?.items?.[0])
  if (!call || extractNameParts(call.funcname).at(-1) !== 'unnest' || (call.args?.length ?? 0) < 2)
    return
  const from = source.at(call.location)
  const open = source.nameEnd(from)
  const parts = source.parts(open)
  source.replace({ from, to: open + 1 }, '(SELECT unnest(', 'duckdb')
  for (const { to } of parts.slice(0, -1))
    source.replace({ from: to, to: to + 1 }, '), unnest(', 'duckdb')
  source.insert(parts.at(-1)?.to ?? open, ')', 'duckdb')
}

/**
 * Adds the selected columns to GROUP BY for DuckDB. PostgreSQL infers that they depend on the
 * grouped key.
 */
function extendGroupBy(source: Source, { groupClause = [], targetList = [] }: SelectStmt): void {
  const columnIn = (node: Node | undefined) => {
    const column = unwrapNode('ColumnRef', node)
    return column && source.name(column.location)
  }
  const columns = targetList.map((node) => columnIn(unwrapNode('ResTarget', node)?.val))
  const places = groupClause.map((node) => unwrapNode('A_Const', node))
  const grouped = groupClause.map((node, at) => {
    const place = places[at]?.ival?.ival
    return place === undefined ? columnIn(node) : columns[place - 1]
  })
  // Adding a column of ROLLUP, CUBE or GROUPING SETS would put it into every grouping set.
  const sets = groupClause.filter((node) => unwrapNode('GroupingSet', node))
  const isInSet = (at: number) => {
    const target = unwrapNode('ResTarget', targetList[at])
    const names: unknown[] = [
      target?.name,
      extractNameParts(unwrapNode('ColumnRef', target?.val)?.fields).at(-1),
    ]
    return hasMatchingProperty(sets, (key, value) =>
      key === 'ival' ? value === at + 1 : key === 'sval' && names.includes(value),
    )
  }
  const others = columns.filter(
    (one, at) => one && !isInSet(at) && !one.endsWith('*') && !grouped.includes(one),
  )
  const location = places[0]?.location ?? unwrapNode('ColumnRef', groupClause[0])?.location
  if (others.length > 0 && location !== undefined)
    source.insert(source.at(location), ` ${others.join(', ')},`, 'duckdb')
}

/** Removes locking clauses for DuckDB. They cannot change a result, because sessions run one at a time. */
function removeLockingClauses(source: Source): void {
  const strength = /^(?:UPDATE|SHARE|NO|KEY)$/
  for (const [from] of source.tokens.entries()) {
    if (source.word(from) !== 'FOR' || !strength.test(source.word(from + 1))) continue
    let to = from + 2
    while (to < source.tokens.length && !/^[);]$|^FOR$|^LIMIT$|^OFFSET$/.test(source.word(to)))
      to += 1
    source.replace({ from, to }, '', 'duckdb')
  }
}
