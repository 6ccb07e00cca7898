import type { Plan } from '../../../../core/plan.js'
import { numberPositionalParameters, replaceNumbered } from '../../../../sql/parameters.js'
import type { Grammar } from '../../../../sql/peg/grammar.js'
import type { SyntaxNode, SyntaxTree } from '../../../../sql/peg/parse.js'
import { lastName, listIn, nodeOf, nodesOf, textOf } from '../../../../sql/peg/tree.js'
import type { TextEdit } from '../../../../sql/text-edits.js'
import type { Search } from '../search.js'
import { replaceStepSql } from '../with-text.js'
import { applyEditsAndFormat, replaceRange } from './edits.js'
import {
  type CreatedColumn,
  type CreatedRelation,
  listCreatedRelations,
  parseInsertValues,
  parseSteps,
} from './shapes.js'

export async function inlineTables(search: Search, grammar: Grammar): Promise<void> {
  const parsed = parseSteps(search.plan, grammar)
  for (const shape of listCreatedRelations(parsed)) {
    if ((await search.first(inlineTable(search.plan, shape, parsed))) !== undefined) return
  }
}

export function* listInlinedQueries(plan: Plan, grammar: Grammar): Generator<Plan> {
  const parsed = parseSteps(plan, grammar)
  for (const [index, tree] of parsed) {
    for (const statement of tree.statements) {
      yield* inlineView(plan, { index, tree, statement }, parsed)
      yield* inlineCte(plan, { index, tree, statement })
    }
  }
}

interface Found {
  readonly index: number
  readonly tree: SyntaxTree
  readonly statement: SyntaxNode
}

/** Replaces each use of a view with its query, and removes the view. */
function* inlineView(
  plan: Plan,
  { index, tree, statement }: Found,
  parsed: ReadonlyMap<number, SyntaxTree>,
): Generator<Plan> {
  const view = nodeOf(statement, 'CreateViewStmt')
  const name = view && nodeOf(view, 'QualifiedName')
  const query = view && nodeOf(view, 'SelectStatementInternal')
  if (!name || !query || nodeOf(view, 'InsertColumnList')) return
  let changed: Plan | undefined = plan
  for (const [at, other] of parsed) {
    const edits = replaceUses(other, lastName(tree, name), `(${textOf(tree, query)})`)
    if (at !== index && edits.length > 0)
      changed &&= replaceStepSql(changed, at, applyEditsAndFormat(other.sql, edits))
  }
  if (changed !== plan && changed) yield { ...changed, steps: changed.steps.toSpliced(index, 1) }
}

/** Replaces each use of a CTE with its query, and removes the WITH clause. */
function* inlineCte(plan: Plan, { index, tree, statement }: Found): Generator<Plan> {
  for (const clause of nodesOf(statement, 'WithClause')) {
    const only = listIn(clause)?.children
    const cte = only?.length === 1 ? only[0] && nodeOf(only[0], 'WithStatement') : undefined
    const name = cte && nodeOf(cte, 'ColIdOrString')
    const query = cte && nodeOf(cte, 'SelectStatementInternal')
    if (!name || !query || nodeOf(cte, 'InsertColumnList') || nodeOf(clause, 'Recursive')) continue
    const uses = replaceUses(tree, lastName(tree, name), `(${textOf(tree, query)})`)
    const sql = applyEditsAndFormat(tree.sql, [replaceRange(tree, clause), ...uses])
    const changed = replaceStepSql(plan, index, sql)
    if (changed && uses.length > 0) yield changed
  }
}

/** Inlines a table's rows into the last statement. Applies only to a table filled by at most one INSERT. */
function* inlineTable(
  plan: Plan,
  table: CreatedRelation,
  parsed: ReadonlyMap<number, SyntaxTree>,
): Generator<Plan> {
  const lastIndex = plan.steps.length - 1
  const last = parsed.get(lastIndex)
  const filled = [...parsed].flatMap(([index, tree]) => readInsertedRows(index, tree, table))
  const rows = filled.flatMap((insert) => insert.rows)
  if (!last || table.columns.length === 0 || filled.length > 1 || filled[0]?.index === lastIndex)
    return
  const gone = new Set([table.stepIndex, ...filled.map(({ index }) => index)])
  for (const sql of substituteRows(
    last,
    table,
    rows.length > 0
      ? rows
      : [table.columns.map((column) => formatCastToColumnType(column, 'NULL'))],
  )) {
    const changed = replaceStepSql(plan, lastIndex, sql)
    if (changed) yield { ...changed, steps: changed.steps.filter((_, at) => !gone.has(at)) }
  }
}

/** Returns an INSERT's rows, with the values in the table's column order. */
function readInsertedRows(index: number, tree: SyntaxTree, table: CreatedRelation) {
  const [statement, ...more] = tree.statements
  const values =
    statement && more.length === 0 ? parseInsertValues(statement, tree, table) : undefined
  if (!values || values.rows.length === 0) return []
  const rows = values.rows.map((row) =>
    table.columns.map((column) => {
      const item = row.children[values.columns.indexOf(column.name)]
      return formatCastToColumnType(column, item ? textOf(tree, item) : 'NULL')
    }),
  )
  return [{ index, rows }]
}

function formatCastToColumnType({ type }: CreatedColumn, value: string): string {
  return `CAST(${value} AS ${type})`
}

function substituteRows(
  last: SyntaxTree,
  table: CreatedRelation,
  rows: readonly (readonly string[])[],
): readonly string[] {
  const names = table.columns.map(({ name }) => name).join(', ')
  const values = rows.map((row) => `(${row.join(', ')})`).join(', ')
  const query = `(VALUES ${values}) ${table.name}(${names})`
  const edits = usesOf(last, table.name).map((use) => replaceRange(last, use, query))
  if (edits.length === 0) return []
  return [substituteSingleRow(last, table, rows) ?? [], applyEditsAndFormat(last.sql, edits)].flat()
}

/**
 * Replaces column names with values if the table has only one row: `SELECT c + 1 FROM t` becomes
 * `SELECT 2 + 1`.
 */
function substituteSingleRow(
  tree: SyntaxTree,
  table: CreatedRelation,
  rows: readonly (readonly string[])[],
) {
  const [from, ...others] = tree.statements.flatMap((one) => nodesOf(one, 'FromClause'))
  const [row] = rows
  if (
    !from ||
    others.length > 0 ||
    !row ||
    rows.length > 1 ||
    usesOf(tree, table.name).length !== 1
  )
    return undefined
  if (nodesOf(from, 'BaseTableRef', 'TableSubquery', 'TableFunction').length > 1) return undefined
  const columns = tree.statements.flatMap((one) =>
    nodesOf(one, 'ColumnReference', 'StarExpression'),
  )
  const edits = columns.flatMap((column) => {
    const at = table.columns.findIndex(({ name }) => name === lastName(tree, column))
    const isCounted = tree.tokens[column.start - 1]?.text === '('
    const text = textOf(tree, column) === '*' && !isCounted ? row.join(', ') : row[at]
    return text === undefined ? [] : replaceRange(tree, column, text)
  })
  return applyEditsAndFormat(tree.sql, [...edits, replaceRange(tree, from)])
}

/** The subquery gets the alias of each table reference that it replaces, or else the table's name. */
function replaceUses(tree: SyntaxTree, name: string, query: string): readonly TextEdit[] {
  return usesOf(tree, name).map((use) => {
    const alias = nodeOf(use, 'TableAlias')
    return replaceRange(tree, use, `${query} ${alias ? textOf(tree, alias) : name}`)
  })
}

function usesOf(tree: SyntaxTree, name: string): readonly SyntaxNode[] {
  return tree.statements
    .flatMap((statement) => nodesOf(statement, 'BaseTableRef'))
    .filter((reference) => {
      const table = nodeOf(reference, 'BaseTableName')
      return table && lastName(tree, table) === name
    })
}

/** Replaces EXECUTE with the prepared statement and its arguments, and removes PREPARE and DEALLOCATE. */
export function* listInlinedPrepared(plan: Plan, grammar: Grammar): Generator<Plan> {
  const parsed = parseSteps(plan, grammar)
  for (const tree of parsed.values()) {
    const prepare = matchSingleStatement(tree, 'PrepareStatement')
    const body = prepare?.children.find(({ rule }) => rule === 'Statement')
    if (prepare && body)
      yield inlinePrepared(plan, [readIdentifierName(prepare, tree), textOf(tree, body)], parsed)
  }
}

function inlinePrepared(
  plan: Plan,
  [name, body]: readonly [name: string, body: string],
  parsed: ReadonlyMap<number, SyntaxTree>,
): Plan {
  const gone = new Set<number>()
  let changed = plan
  for (const [index, tree] of parsed) {
    const use = matchSingleStatement(
      tree,
      'PrepareStatement',
      'ExecuteStatement',
      'DeallocateStatement',
    )
    if (!use || readIdentifierName(use, tree) !== name) continue
    if (use.rule !== 'ExecuteStatement') gone.add(index)
    else changed = replaceStepSql(changed, index, substituteArguments(body, use, tree)) ?? changed
  }
  return { ...changed, steps: changed.steps.filter((_, index) => !gone.has(index)) }
}

/** Returns the syntax node of a single-statement text if it matches one of these rules. */
function matchSingleStatement(
  { statements }: SyntaxTree,
  ...rules: readonly string[]
): SyntaxNode | undefined {
  const [statement, ...more] = statements
  const node = statement?.children[0]
  return node && more.length === 0 && rules.includes(node.rule) ? node : undefined
}

function readIdentifierName(node: SyntaxNode, tree: SyntaxTree): string {
  const name = nodeOf(node, 'Identifier')
  return name ? lastName(tree, name) : ''
}

function substituteArguments(body: string, execute: SyntaxNode, tree: SyntaxTree): string {
  const list = listIn(nodeOf(execute, 'TableFunctionArguments'))
  const values = (list?.children ?? []).map((item) => textOf(tree, item))
  return replaceNumbered(numberPositionalParameters(body), (number) => values[number - 1])
}
