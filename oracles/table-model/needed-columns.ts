import { nodesOf, type SyntaxNode } from '../../src/building-blocks.js'
import { type Command, collectIdentifiers } from './command.js'
import type { NeededColumns } from './queries.js'

/** Keywords that can read columns without naming them. */
const ALL_COLUMNS = ['natural', 'columns', 'pivot', 'unpivot', 'describe', 'summarize', 'table']

export function findNeededColumns(command: Command, node: SyntaxNode): NeededColumns {
  const words = collectIdentifiers(command, node)
  const isOpen =
    ALL_COLUMNS.some((word) => words.has(word)) ||
    nodesOf(node, 'StarExpression').some(({ end }) => !isCount(command, end)) ||
    nodesOf(node, 'SelectFrom').some((from) => nodesOf(from, 'SelectClause').length === 0) ||
    // `t AS s(a, b)` names the columns by position.
    nodesOf(node, 'BaseTableRef').some((table) => nodesOf(table, 'ColumnAliases').length > 0) ||
    readsWholeRows(command, node)
  return isOpen ? 'all' : words
}

/** `count(*)` reads no column. */
function isCount({ tree }: Command, end: number): boolean {
  const [name, bracket, star] = tree.tokens.slice(end - 3, end)
  return /^count$/i.test(name?.text ?? '') && bracket?.text === '(' && star?.text === '*'
}

/** A table's name or alias can be a value: a struct of all columns. */
function readsWholeRows(command: Command, node: SyntaxNode): boolean {
  const tables = nodesOf(node, 'BaseTableName', 'TableAlias', 'UpdateAlias', 'TargetOptAlias')
  const names = new Set(tables.flatMap((table) => [...collectIdentifiers(command, table)]))
  return nodesOf(node, 'ColumnReference').some(({ start, end }) => {
    return end === start + 1 && names.has(command.tree.tokens[start]?.text.toLowerCase() ?? '')
  })
}
