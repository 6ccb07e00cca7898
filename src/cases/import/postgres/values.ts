import type { InsertStmt, SelectStmt } from 'libpg-query'
import { findClosingBracket } from '../../../sql/brackets.js'
import { foldPostgresIdentifier } from '../../../sql/identifiers.js'
import { rewriteLiteral } from './expressions.js'
import { quoteIfNeeded } from './names.js'
import { findNodes, type Source, unwrapNode } from './source.js'
import { hasKey, type Tables } from './tables.js'

/**
 * Whether a statement has a `'\x` literal and names bytea or a bytea column. `INSERT ... VALUES` is
 * left to editInsert.
 */
export function hasByteaLiteral({ tokens, tree }: Source, tables: Tables): boolean {
  if (!tokens.some(({ text }) => text.startsWith("'\\x"))) return false
  if (unwrapNode('SelectStmt', unwrapNode('InsertStmt', tree)?.selectStmt)?.valuesLists)
    return false
  const columns = tables.list().flatMap((table) => table.columns)
  const names = ['bytea', ...columns.flatMap(({ name, isBytes }) => (isBytes ? [name] : []))]
  return tokens.some(({ text }) => names.includes(foldPostgresIdentifier(text)))
}

/**
 * Rewrites array and bytea literals in `INSERT INTO t VALUES ...`, and removes the values of
 * generated columns.
 */
export function rewriteInsertValues(source: Source, node: InsertStmt, tables: Tables): void {
  const { relation, cols = [], selectStmt, onConflictClause, override } = node
  // An identity column has become a column with a default, which accepts any value.
  if (override === 'OVERRIDING_SYSTEM_VALUE') {
    const from = source.find(/^OVERRIDING$/)
    source.replace({ from, to: from + 3 }, '')
  }
  const table = tables.find(relation)
  if (!table) return
  // DuckDB rejects ON CONFLICT on a table without a key, where nothing can conflict anyway.
  if (onConflictClause && !onConflictClause.infer && !hasKey(table)) {
    const from = source.find(/^ON$/)
    const to = source.find(/^NOTHING$/, from) + 1
    source.replace({ from, to }, '', 'duckdb')
  }
  const named = cols.map((node) => unwrapNode('ResTarget', node)?.name)
  const columns =
    cols.length === 0
      ? table.columns
      : named.map((name) => table.columns.find((column) => column.name === name))
  if (
    !columns.some(
      (column) => column?.isList || column?.isBytes || column?.hasZone || column?.generated,
    )
  )
    return
  const rows = unwrapNode('SelectStmt', selectStmt)?.valuesLists ?? []
  const isKept = columns.map((column) => !column?.generated)
  const afterName = source.nameEnd(source.at(relation?.location))
  if (cols.length > 0) source.removeParts(source.parts(afterName), isKept, 'duckdb')
  let open = source.find(/^VALUES$/) + 1
  for (const row of rows) {
    const parts = source.parts(open)
    const items = unwrapNode('List', row)?.items ?? []
    // PostgreSQL requires DEFAULT for a generated column. In DuckDB's dialect, the row omits the column.
    const omitsGenerated =
      cols.length === 0 && items.some((item, at) => !isKept[at] && !('SetToDefault' in item))
    const filled = omitsGenerated ? columns.filter((_, at) => isKept[at]) : columns
    for (const [at, item] of items.entries()) {
      const [column, part] = [filled[at], parts[at]]
      const constant = unwrapNode('A_Const', item)?.sval?.sval
      const value = column && constant !== undefined ? rewriteLiteral(constant, column) : undefined
      const cast = column?.isList ? `::${column.type}` : ''
      if (value && part) source.replace(part, value.text + cast, value.side)
    }
    if (!omitsGenerated) source.removeParts(parts, isKept, 'duckdb')
    open = findClosingBracket(source.tokens, open) + 2
  }
}

/** In PostgreSQL, an INSERT without a column list may fill only the first columns. DuckDB needs their names. */
export function nameLeadingColumns(source: Source, node: InsertStmt, tables: Tables): void {
  const { relation, cols, selectStmt } = node
  const columns = tables.find(relation)?.columns ?? []
  const count = countResultColumns(unwrapNode('SelectStmt', selectStmt))
  if (cols || !count || count >= columns.length || columns.some((one) => one.generated)) return
  const names = columns.slice(0, count).map(({ name }) => quoteIfNeeded(name))
  const afterName = source.nameEnd(source.at(relation?.location))
  source.insert(afterName + (relation?.alias ? 2 : 0), ` (${names.join(', ')})`, 'duckdb')
}

/** Undefined if a `*` hides the number. */
function countResultColumns(select: SelectStmt = {}): number | undefined {
  let first = select
  while (first.larg) first = first.larg
  const { valuesLists, targetList } = first
  if (valuesLists) return unwrapNode('List', valuesLists[0])?.items?.length
  return findNodes('A_Star', targetList).length > 0 ? undefined : targetList?.length
}
