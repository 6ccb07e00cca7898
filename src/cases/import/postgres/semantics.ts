import type { FuncCall, Node, SelectStmt } from 'libpg-query'
import { findClosingBracket } from '../../../sql/brackets.js'
import type { Column } from './definitions.js'
import { extractNameParts } from './names.js'
import type { Origin } from './origin.js'
import { findNodes, type Source, unwrapNode } from './source.js'
import type { Tables } from './tables.js'

/** Rewrites expressions that both dialects accept but evaluate differently, so that they have PostgreSQL's meaning. */
export function keepPostgresSemantics(source: Source, tables: Tables): void {
  for (const call of findNodes('FuncCall', source.tree)) keepFractionalSeconds(source, call)
  keepIntegerDivision(source, tables)
  if (findNodes('SortBy', source.tree).length > 0) keepNullOrder(source)
}

/** PostgreSQL returns `numeric` for an average or a date field, so its text asks for DuckDB's type. */
export function alignResultTypes(source: Source, select: SelectStmt, { isPostgres }: Origin): void {
  // With DISTINCT, an expression in ORDER BY must match a result column exactly.
  if (select.distinctClause && findNodes('FuncCall', select.sortClause).length > 0) return
  for (const target of select.targetList ?? []) {
    const call = unwrapNode('FuncCall', unwrapNode('ResTarget', target)?.val) ?? {}
    const from = source.at(call.location)
    if (extractNameParts(call.funcname).at(-1) === 'avg')
      source.insert(from, ' 1::float8 *', 'postgres')
    const field = findDateField(call)
    if (field === undefined) continue
    const hasFraction = getMicrosecondsPerUnit(field) !== undefined
    const isFloat = /epoch|julian/i.test(field) || (hasFraction && isPostgres)
    // In DuckDB's dialect the fraction is dropped. A cast would round it.
    const truncates = !isFloat && (hasFraction || field === '')
    if (truncates) source.insert(from, ' trunc(', 'postgres')
    const end = findClosingBracket(source.tokens, source.nameEnd(from)) + 1
    source.insert(end, `${truncates ? ')' : ''}::${isFloat ? 'float8' : 'int8'}`, 'postgres')
  }
}

/** The field of `extract` or `date_part`; empty if it is computed, and undefined for other functions. */
function findDateField({ funcname, args }: FuncCall): string | undefined {
  if (!/^(?:extract|date_part)$/.test(extractNameParts(funcname).at(-1) ?? '')) return undefined
  return unwrapNode('A_Const', args?.[0])?.sval?.sval ?? ''
}

function getMicrosecondsPerUnit(field: string): number | undefined {
  if (/^s/i.test(field)) return 1_000_000
  return /^(?:ms|millis)/i.test(field) ? 1000 : undefined
}

function keepFractionalSeconds(source: Source, call: FuncCall): void {
  const divisor = getMicrosecondsPerUnit(findDateField(call) ?? '')
  if (divisor === undefined) return
  const from = source.at(call.location)
  const open = source.nameEnd(from)
  const close = findClosingBracket(source.tokens, open)
  source.replace({ from, to: open + 3 }, "(date_part('microseconds',", 'duckdb')
  source.replace({ from: close, to: close + 1 }, `) / ${divisor})`, 'duckdb')
}

/** `7 / 2` is 3 in PostgreSQL and 3.5 in DuckDB. Only operands that are known to be integers are rewritten. */
function keepIntegerDivision(source: Source, tables: Tables): void {
  for (const { name, lexpr, rexpr, location } of findNodes('A_Expr', source.tree)) {
    if (extractNameParts(name)[0] !== '/') continue
    const columns = tables.findColumnsIn(source.tree)
    const from = source.at(location)
    if (source.word(from) === '/' && isInteger(lexpr, columns) && isInteger(rexpr, columns))
      source.replace({ from, to: from + 1 }, '//', 'duckdb')
  }
}

const INTEGER_TYPE = /^(?:(?:small|big)?int|integer|int[248])$/i

function isInteger(node: Node | undefined, columns: readonly Column[]): boolean {
  // The loop also visits the operands that it appends.
  const nodes = [node]
  for (const one of nodes) {
    const { name, rexpr, lexpr } = unwrapNode('A_Expr', one) ?? {}
    if (/^[-+*/%]$/.test(extractNameParts(name)[0] ?? ''))
      nodes.push(rexpr, ...(lexpr ? [lexpr] : []))
    else if (!isIntegerOperand(one, columns)) return false
  }
  return true
}

function isIntegerOperand(node: Node | undefined, columns: readonly Column[]): boolean {
  if (!node) return false
  if ('A_Const' in node) return node.A_Const.ival !== undefined
  if ('TypeCast' in node)
    return INTEGER_TYPE.test(extractNameParts(node.TypeCast.typeName?.names).at(-1) ?? '')
  if ('FuncCall' in node)
    return /^(?:count|length)$/.test(extractNameParts(node.FuncCall.funcname).at(-1) ?? '')
  const name = extractNameParts(unwrapNode('ColumnRef', node)?.fields).at(-1)
  const named = columns.filter((column) => column.name === name)
  return named.length > 0 && named.every(({ type }) => INTEGER_TYPE.test(type))
}

/** In descending order, PostgreSQL sorts NULL first and DuckDB last. */
function keepNullOrder(source: Source): void {
  for (const at of source.tokens.keys())
    if (
      source.word(at) === 'DESC' &&
      source.word(at + 1) !== 'NULLS' &&
      !/^(?:AS|\.)$/.test(source.word(at - 1))
    )
      source.insert(at + 1, ' NULLS FIRST')
}
