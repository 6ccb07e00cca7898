import type { Plan } from '../../../../core/plan.js'
import type { Grammar } from '../../../../sql/peg/grammar.js'
import { parseText, type SyntaxNode, type SyntaxTree } from '../../../../sql/peg/parse.js'
import { lastName, listIn, nodeOf, nodesOf, textOf } from '../../../../sql/peg/tree.js'

export interface CreatedRelation {
  readonly name: string
  readonly stepIndex: number
  /** In definition order. Empty for a view and for CREATE TABLE ... AS. */
  readonly columns: readonly CreatedColumn[]
  /** The tables that its defining query reads. */
  readonly from: ReadonlySet<string>
}

export interface CreatedColumn {
  readonly name: string
  /** As written in the statement; empty if there is none. */
  readonly type: string
}

/** Parses a plan's steps and returns the trees by step index, omitting steps that do not parse. */
export function parseSteps({ steps }: Plan, grammar: Grammar): ReadonlyMap<number, SyntaxTree> {
  const parsed = new Map<number, SyntaxTree>()
  for (const [index, step] of steps.entries()) {
    const tree = step.kind === 'statement' ? parseText(step.statement.sql, grammar) : undefined
    if (tree) parsed.set(index, tree)
  }
  return parsed
}

export function listCreatedRelations(
  parsed: ReadonlyMap<number, SyntaxTree>,
): readonly CreatedRelation[] {
  return [...parsed].flatMap(([stepIndex, tree]) =>
    tree.statements.flatMap((statement) => {
      const create = nodeOf(statement, 'CreateTableStmt', 'CreateViewStmt')
      return create ? [{ stepIndex, ...parseCreatedRelation(tree, create) }] : []
    }),
  )
}

function parseCreatedRelation(
  tree: SyntaxTree,
  create: SyntaxNode,
): Omit<CreatedRelation, 'stepIndex'> {
  const name = nodeOf(create, 'QualifiedName')
  const elements = listIn(nodeOf(create, 'CreateTableColumnList'))?.children ?? []
  const query = nodeOf(create, 'SelectStatementInternal')
  const sources = query ? nodesOf(query, 'BaseTableName') : []
  return {
    name: name ? lastName(tree, name) : '',
    columns: elements.flatMap((element) => parseColumnDefinition(tree, element) ?? []),
    from: new Set(sources.map((table) => lastName(tree, table))),
  }
}

/** Returns the column that a CREATE TABLE element defines, or undefined for a constraint. */
export function parseColumnDefinition(
  tree: SyntaxTree,
  element: SyntaxNode,
): CreatedColumn | undefined {
  const definition = nodeOf(element, 'ColumnDefinition')
  const name = definition && nodeOf(definition, 'DottedIdentifier')
  if (!name) return undefined
  const type = nodeOf(definition, 'Type')
  return { name: lastName(tree, name), type: type ? textOf(tree, type) : '' }
}

/** Returns a table and all views and tables derived from it, directly or indirectly. */
export function collectTableAndDependents(
  name: string,
  shapes: readonly CreatedRelation[],
): ReadonlySet<string> {
  const names = new Set([name])
  for (const source of names)
    for (const shape of shapes) if (shape.from.has(source)) names.add(shape.name)
  return names
}

/** Lists the tables that a statement names, starting with the one that it creates or changes. */
export function listReferencedTables(statement: SyntaxNode, tree: SyntaxTree): readonly string[] {
  const names = nodesOf(statement, 'BaseTableName', 'QualifiedName')
  return names.map((node) => lastName(tree, node))
}

/** Returns an INSERT's columns in their written order, and the rows that have one value per column. */
export function parseInsertValues(statement: SyntaxNode, tree: SyntaxTree, table: CreatedRelation) {
  const insert = nodeOf(statement, 'InsertStatement')
  if (!insert || listReferencedTables(insert, tree)[0] !== table.name) return undefined
  const columnList = insert.children.map((child) => nodeOf(child, 'InsertColumnList')).find(Boolean)
  const columns =
    listIn(columnList)?.children.map((item) => lastName(tree, item)) ??
    table.columns.map((column) => column.name)
  const values = nodeOf(insert, 'InsertValues')
  const rows = values ? listInsertRowNodes(values) : []
  return { columns, rows: rows.filter(({ children }) => children.length === columns.length) }
}

function listInsertRowNodes(values: SyntaxNode): readonly SyntaxNode[] {
  const clause = nodeOf(values, 'ValuesClause', 'SelectClause')
  if (clause?.rule === 'ValuesClause') {
    return nodesOf(clause, 'ValuesExpressions').flatMap((row) => listIn(row) ?? [])
  }
  const selected = listIn(clause && nodeOf(clause, 'TargetList'))
  return selected ? [selected] : []
}
