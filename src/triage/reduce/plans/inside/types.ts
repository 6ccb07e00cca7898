import type { Plan } from '../../../../core/plan.js'
import type { Grammar } from '../../../../sql/peg/grammar.js'
import type { SyntaxNode, SyntaxTree } from '../../../../sql/peg/parse.js'
import { listIn, nodeOf, nodesOf, textOf } from '../../../../sql/peg/tree.js'
import type { TextEdit } from '../../../../sql/text-edits.js'
import type { Search } from '../search.js'
import { replaceStepSql } from '../with-text.js'
import { applyEditsAndFormat, replaceRange } from './edits.js'
import {
  type CreatedRelation,
  listCreatedRelations,
  parseColumnDefinition,
  parseInsertValues,
  parseSteps,
} from './shapes.js'

/** Types from simple to complex, each with a sample value. */
const PLAIN: readonly (readonly [type: string, value: string])[] = [
  ['INTEGER', '0'],
  ['VARCHAR', "''"],
  ['BIGINT', '0'],
  ['DOUBLE', '0'],
  ['DECIMAL', '0'],
  ['BOOLEAN', 'false'],
  ['DATE', "'2000-01-01'"],
  ['TIMESTAMP', "'2000-01-01 00:00:00'"],
]

/**
 * Tries simpler column types, first with the existing values and then with simple ones. Then tries
 * simpler types in casts.
 */
export async function simplifyTypes(search: Search, grammar: Grammar): Promise<void> {
  for (const { name, columns } of listCreatedRelations(parseSteps(search.plan, grammar))) {
    for (const column of columns) {
      await search.first(
        trySimplerColumnTypes(search.plan, { table: name, column: column.name }, grammar),
      )
    }
  }
  for (let index = search.plan.steps.length - 1; index >= 0; index -= 1) {
    for (let at = 0; ; at += 1) {
      const { plan } = search
      const { tree, type } = listCastsInStep(plan, index, grammar)[at] ?? {}
      if (!tree || !type) break
      const edits = listSimplerTypes(textOf(tree, type)).map(([one]) =>
        replaceRange(tree, type, one),
      )
      await search.first(
        edits.map((edit) => replaceStepSql(plan, index, applyEditsAndFormat(tree.sql, [edit]))),
      )
    }
  }
}

function listSimplerTypes(type: string): typeof PLAIN {
  const at = PLAIN.findIndex(([plain]) => plain.toLowerCase() === type.toLowerCase())
  return at < 0 ? PLAIN : PLAIN.slice(0, at)
}

interface TableColumn {
  readonly table: string
  readonly column: string
}

function* trySimplerColumnTypes(plan: Plan, place: TableColumn, grammar: Grammar): Generator<Plan> {
  const parsed = parseSteps(plan, grammar)
  const table = listCreatedRelations(parsed).find(({ name }) => name === place.table)
  const type = table?.columns.find(({ name }) => name === place.column)?.type
  if (!table || !type) return
  for (const [plain, value] of listSimplerTypes(type)) {
    for (const newValue of [undefined, value]) {
      let changed: Plan | undefined = plan
      for (const [index, tree] of parsed) {
        const edits = tree.statements.flatMap((statement) => [
          ...buildColumnTypeEdits(statement, tree, { ...place, type: plain }),
          ...(newValue === undefined
            ? []
            : buildColumnValueEdits(statement, tree, {
                table,
                column: place.column,
                value: newValue,
              })),
        ])
        if (edits.length > 0)
          changed = changed && replaceStepSql(changed, index, applyEditsAndFormat(tree.sql, edits))
      }
      if (changed) yield changed
    }
  }
}

function buildColumnTypeEdits(
  statement: SyntaxNode,
  tree: SyntaxTree,
  { table, column, type }: TableColumn & { readonly type: string },
): readonly TextEdit[] {
  const create = nodeOf(statement, 'CreateTableStmt')
  const name = create && nodeOf(create, 'QualifiedName')
  if (!name || !textOf(tree, name).toLowerCase().endsWith(table)) return []
  const elements = listIn(nodeOf(create, 'CreateTableColumnList'))?.children ?? []
  const element = elements.find((one) => parseColumnDefinition(tree, one)?.name === column)
  const old = element && nodeOf(element, 'Type')
  return old ? [replaceRange(tree, old, type)] : []
}

/** Replaces the values written to the column, except NULL and DEFAULT. */
function buildColumnValueEdits(
  statement: SyntaxNode,
  tree: SyntaxTree,
  {
    table,
    column,
    value,
  }: { readonly table: CreatedRelation; readonly column: string; value: string },
): readonly TextEdit[] {
  const inserted = parseInsertValues(statement, tree, table)
  const at = inserted?.columns.indexOf(column) ?? -1
  if (!inserted || at < 0) return []
  return inserted.rows.flatMap((row) => {
    const item = row.children[at]
    if (!item || /^(?:null|default)$/i.test(textOf(tree, item))) return []
    return replaceRange(tree, item, value)
  })
}

function listCastsInStep(plan: Plan, index: number, grammar: Grammar) {
  const tree = parseSteps({ ...plan, steps: plan.steps.slice(index, index + 1) }, grammar).get(0)
  const casts = tree?.statements.flatMap((one) => nodesOf(one, 'CastExpression', 'CastOperator'))
  return (casts ?? []).flatMap((cast) => {
    const type = nodesOf(cast, 'Type').at(-1)
    return tree && type ? [{ tree, type }] : []
  })
}
