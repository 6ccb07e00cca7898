import type { Node, RangeFunction, SelectStmt } from 'libpg-query'
import { findClosingBracket } from '../../../sql/brackets.js'
import { splitStatements } from '../../../sql/split.js'
import { extractNameParts } from './names.js'
import { findNodes, type Source, unwrapNode } from './source.js'

/** Rewrites PostgreSQL's ways to make rows, which DuckDB lacks or which give structs and lists there. */
export function rewriteRowSources(source: Source): void {
  for (const one of findNodes('RangeFunction', source.tree)) {
    nameSeriesColumn(source, one)
    inlineDuckDBQuery(source, one)
  }
  for (const one of findNodes('SelectStmt', source.tree)) unnestSeries(source, one)
}

/** In PostgreSQL, the alias in `FROM generate_series(1, 9) n` also names the column. In DuckDB, `n` is a struct. */
function nameSeriesColumn(
  source: Source,
  { functions = [], alias, ordinality }: RangeFunction,
): void {
  const call = unwrapNode('FuncCall', unwrapNode('List', functions[0])?.items?.[0])
  const name = extractNameParts(call?.funcname).at(-1)
  if (!call || !alias || alias.colnames || ordinality) return
  if (name !== 'generate_series' && !(name === 'unnest' && call.args?.length === 1)) return
  // A query that uses DuckDB's name for the column is written for DuckDB.
  const usesOwnName = findNodes('ColumnRef', source.tree).some(
    ({ fields }) => extractNameParts(fields).at(-1) === name,
  )
  const after = findClosingBracket(source.tokens, source.nameEnd(source.at(call.location))) + 1
  const at = source.word(after) === 'AS' ? after + 1 : after
  if (!usesOwnName) source.insert(at + 1, `(${source.tokens[at]?.text})`)
}

/** Extensions that embed DuckDB take its SQL as `duckdb.query('...')`. As a subquery, the guard can check it. */
function inlineDuckDBQuery(source: Source, { functions = [] }: RangeFunction): void {
  const call = unwrapNode('FuncCall', unwrapNode('List', functions[0])?.items?.[0])
  const text = unwrapNode('A_Const', call?.args?.[0])?.sval?.sval
  const [query, ...more] = splitStatements(text ?? '')
  if (extractNameParts(call?.funcname).join('.') !== 'duckdb.query' || !query || more.length > 0)
    return
  const from = source.at(call?.location)
  const to = findClosingBracket(source.tokens, source.nameEnd(from)) + 1
  source.replace({ from, to }, `(${query.text})`)
}

/** In a select list, generate_series returns rows in PostgreSQL, and one list in DuckDB. */
function unnestSeries(source: Source, { targetList = [] }: SelectStmt): void {
  for (const node of targetList) {
    const target = unwrapNode('ResTarget', node)
    const calls = listOperands(target?.val).flatMap((one) => unwrapNode('FuncCall', one) ?? [])
    for (const { funcname, location } of calls) {
      if (extractNameParts(funcname).at(-1) !== 'generate_series') continue
      const from = source.at(location)
      const end = findClosingBracket(source.tokens, source.nameEnd(from)) + 1
      const isUnnamed =
        target?.name === undefined && unwrapNode('FuncCall', target?.val) !== undefined
      source.replace({ from, to: source.nameEnd(from) }, 'unnest(generate_series', 'duckdb')
      source.insert(end, isUnnamed ? ') AS generate_series' : ')', 'duckdb')
    }
  }
}

/** Looks through operators and casts, but not into the arguments of a function. */
function listOperands(node: Node | undefined): readonly Node[] {
  const operands: Node[] = []
  const pending = [node]
  for (let next = pending.pop(); next; next = pending.pop()) {
    const { lexpr, rexpr } = unwrapNode('A_Expr', next) ?? {}
    const inner = [unwrapNode('TypeCast', next)?.arg, rexpr, lexpr].filter(
      (one) => one !== undefined,
    )
    if (inner.length === 0) operands.push(next)
    pending.push(...inner)
  }
  return operands
}
