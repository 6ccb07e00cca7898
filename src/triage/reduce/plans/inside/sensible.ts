import type { Grammar } from '../../../../sql/peg/grammar.js'
import { parseText, type SyntaxNode, type SyntaxTree } from '../../../../sql/peg/parse.js'
import { lastName, listIn, nodeOf, nodesOf, textOf } from '../../../../sql/peg/tree.js'
import { formatSqlOnOneLine } from './edits.js'

/**
 * Returns a predicate that accepts an edited text if it parses and has no new oddity, such as `FROM
 * t` for `SELECT * FROM t`.
 */
export function buildSanityCheck(before: SyntaxTree, grammar: Grammar): (text: string) => boolean {
  const known = new Set(listFailedSanityChecks(before))
  const recursive = new Set(listRecursiveCteBodies(before))
  return (text) => {
    const after = parseText(text, grammar)
    return (
      after !== undefined &&
      listFailedSanityChecks(after).every((oddity) => known.has(oddity)) &&
      listRecursiveCteBodies(after).every((body) => recursive.has(body))
    )
  }
}

type IsOdd = (statement: SyntaxNode, tree: SyntaxTree) => boolean

const ODDITIES: readonly IsOdd[] = [
  (statement) => nodeOf(statement, 'FromSelectClause') !== undefined,
  isBareValues,
  (statement) => nodesOf(statement, 'SelectClause').some((one) => !nodeOf(one, 'TargetList')),
  (statement) => nodesOf(statement, 'CreateColumnList').some((columns) => !listIn(columns)),
  (statement) =>
    nodesOf(statement, 'ColumnDefinition').some((one) => !nodeOf(one, 'Type', 'GeneratedColumn')),
  (statement) => nodesOf(statement, 'ValuesClause').some(isUneven),
  (statement) => nodesOf(statement, 'TypeModifiers').some((one) => !listIn(one)),
  hasIncompleteList,
  hasColumnsWithoutFrom,
  usesSchemaAsTable,
]

function listFailedSanityChecks(tree: SyntaxTree): readonly IsOdd[] {
  return ODDITIES.filter((isOdd) => tree.statements.some((one) => isOdd(one, tree)))
}

/**
 * Lists the bodies of recursive CTEs. They must not change, because removing any part could make
 * the recursion endless.
 */
function listRecursiveCteBodies(tree: SyntaxTree): readonly string[] {
  return tree.statements
    .flatMap((statement) => nodesOf(statement, 'WithClause'))
    .filter((clause) => nodeOf(clause, 'Recursive'))
    .flatMap((clause) => nodesOf(clause, 'CTEBody'))
    .map((body) => formatSqlOnOneLine(textOf(tree, body)))
}

/** Whether the statement is a bare `VALUES (1)`. */
function isBareValues(statement: SyntaxNode): boolean {
  if (statement.children[0]?.rule !== 'SelectStatement') return false
  return nodeOf(statement, 'SelectClause', 'ValuesClause')?.rule === 'ValuesClause'
}

/**
 * Detects a trailing comma, as in `(1, )`, which is valid but not simpler. Also detects `VALUES
 * ()`, which DuckDB reads as a table function call.
 */
function hasIncompleteList(statement: SyntaxNode, { tokens }: SyntaxTree): boolean {
  return tokens.slice(statement.start, statement.end).some(({ text }, index, all) => {
    const next = all[index + 1]?.text
    if (/^values$/i.test(text))
      return next === ')' || (next === '(' && all[index + 2]?.text === ')')
    return text === ',' && (next === undefined || /^[)\]}]$|^from$/i.test(next))
  })
}

/**
 * Detects a schema placeholder used as a table name, which results from removing the `.t` of
 * `"${schema:lake}".t`.
 */
function usesSchemaAsTable(statement: SyntaxNode, { tokens }: SyntaxTree): boolean {
  return tokens.slice(statement.start, statement.end).some(({ text }, index, all) => {
    const isOfTable = /^(?:table|into|from|update|exists|view)$/i.test(all[index - 1]?.text ?? '')
    return isOfTable && /^"?\$\{(?:schema|db)\b/.test(text) && all[index + 1]?.text !== '.'
  })
}

function isUneven(values: SyntaxNode): boolean {
  const rows = nodesOf(values, 'ValuesExpressions').map((row) => listIn(row)?.children.length)
  return new Set(rows).size > 1
}

/** Grammar rules that bind their own names, so a name inside them need not be a table column. */
const OWN_NAMES = ['SingleArrowPair', 'LambdaExpression', 'ListComprehensionExpression']
/** Names that look like columns but are constants or pseudo-columns. */
const CONSTANT = /^(?:current_|local|session_|user$|rowid$)/

/** Whether a query without FROM refers to columns. */
function hasColumnsWithoutFrom(statement: SyntaxNode, tree: SyntaxTree): boolean {
  if (statement.children[0]?.rule !== 'SelectStatement') return false
  if (nodeOf(statement, 'FromClause', ...OWN_NAMES)) return false
  return nodesOf(statement, 'ColumnReference').some(
    (column) => !CONSTANT.test(lastName(tree, column)),
  )
}
