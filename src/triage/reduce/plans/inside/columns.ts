import type { Plan, Step } from '../../../../core/plan.js'
import type { Grammar } from '../../../../sql/peg/grammar.js'
import { parseText, type SyntaxNode, type SyntaxTree } from '../../../../sql/peg/parse.js'
import { listIn, nodeOf } from '../../../../sql/peg/tree.js'
import type { Search } from '../search.js'
import { minimizeByChunks } from '../sweep.js'
import { replaceSqlAndPruneParams } from '../with-text.js'
import { applyEditsAndFormat } from './edits.js'
import { buildItemRemovalEdits, type PruneEdits, pruneColumnMentions, pruneParts } from './prune.js'
import {
  type CreatedColumn,
  type CreatedRelation,
  collectTableAndDependents,
  listCreatedRelations,
  listReferencedTables,
  parseColumnDefinition,
  parseInsertValues,
  parseSteps,
} from './shapes.js'

/** Removes columns. Each candidate removes a column from its table and from every statement that uses it. */
export async function reduceColumns(search: Search, grammar: Grammar): Promise<void> {
  for (const { name } of listCreatedRelations(parseSteps(search.plan, grammar))) {
    const drop = createColumnDropper(search.plan, name, grammar)
    const columns = drop?.columns ?? []
    await minimizeByChunks(search, columns, (kept) =>
      kept.length === 0 ? undefined : drop?.without(columns.filter((one) => !kept.includes(one))),
    )
  }
}

export function* listColumnRemovals(plan: Plan, grammar: Grammar) {
  for (const { name } of listCreatedRelations(parseSteps(plan, grammar))) {
    const drop = createColumnDropper(plan, name, grammar)
    if (!drop || drop.columns.length < 2) continue
    for (const column of drop.columns) {
      const shorter = drop.without([column])
      if (shorter) yield { what: `the column ${column} of ${name}`, plan: shorter }
    }
  }
}

export function filterTableColumns(
  plan: Plan,
  stays: (column: CreatedColumn) => boolean,
  grammar: Grammar,
): Plan {
  let left = plan
  for (const { name, columns } of listCreatedRelations(parseSteps(plan, grammar))) {
    const gone = columns.filter((column) => !stays(column)).map((column) => column.name)
    if (gone.length > 0) left = createColumnDropper(left, name, grammar)?.without(gone) ?? left
  }
  return left
}

export function findTableOfStep(
  plan: Plan,
  stepIndex: number,
  grammar: Grammar,
): CreatedRelation | undefined {
  const parsed = parseSteps(plan, grammar)
  const [statement] = parsed.get(stepIndex)?.statements ?? []
  const tree = parsed.get(stepIndex)
  if (!statement || !tree) return undefined
  const [name] = listReferencedTables(statement, tree)
  const table = listCreatedRelations(parsed).find((shape) => shape.name === name)
  const isUse =
    table && (table.stepIndex === stepIndex || parseInsertValues(statement, tree, table))
  return isUse ? table : undefined
}

function createColumnDropper(plan: Plan, name: string, grammar: Grammar) {
  const parsed = parseSteps(plan, grammar)
  const shapes = listCreatedRelations(parsed)
  const table = shapes.find((shape) => shape.name === name)
  if (!table || table.columns.length === 0) return undefined
  const users = collectTableAndDependents(name, shapes)
  return {
    columns: table.columns.map((column) => column.name),
    /**
     * Returns undefined if this would remove the last step, which shows the finding, or leave the
     * column in a PostgreSQL variant.
     */
    without: (columns: readonly string[]) => {
      const drop = { table, users, names: new Set(columns) }
      const steps = plan.steps.map((step, index) => {
        const tree = parsed.get(index)
        return tree ? dropColumnsFromStep(step, tree, { drop, grammar }) : step
      })
      const changesOneOfTwoTexts = (step: Step | undefined, index: number) =>
        step?.kind === 'statement' && step !== plan.steps[index] && step.statement.postgres
      if (steps.at(-1) === undefined || steps.some(changesOneOfTwoTexts)) return undefined
      return { ...plan, steps: steps.flatMap((step) => step ?? []) }
    },
  }
}

interface Drop {
  readonly table: CreatedRelation
  readonly users: ReadonlySet<string>
  readonly names: ReadonlySet<string>
}

function dropColumnsFromStep(
  step: Step,
  tree: SyntaxTree,
  { drop, grammar }: { readonly drop: Drop; readonly grammar: Grammar },
): Step | undefined {
  if (step.kind !== 'statement') return step
  const edits = tree.statements.map((statement) => buildColumnDropEdits(statement, tree, drop))
  if (edits.includes('gone')) return undefined
  const all = edits.flatMap((one) => (one === 'gone' ? [] : one))
  if (all.length === 0) return step
  const shorter = applyEditsAndFormat(tree.sql, all)
  if (!parseText(shorter, grammar)) return undefined
  return { ...step, statement: replaceSqlAndPruneParams(step.statement, shorter) }
}

function buildColumnDropEdits(statement: SyntaxNode, tree: SyntaxTree, drop: Drop): PruneEdits {
  const tables = listReferencedTables(statement, tree)
  if (!tables.some((table) => drop.users.has(table))) return []
  const create = nodeOf(statement, 'CreateTableColumnList')
  if (create) return tables[0] === drop.table.name ? buildCreateTableEdits(create, tree, drop) : []
  const edits = pruneColumnMentions(statement, tree, drop.names)
  const inserted = parseInsertValues(statement, tree, drop.table)
  if (edits === 'gone' || !inserted) return edits
  const stays = (index: number) => !drop.names.has(inserted.columns[index] ?? '')
  const values = inserted.rows.flatMap((row) =>
    buildItemRemovalEdits(
      row,
      row.children.filter((_, index) => stays(index)),
      tree,
    ),
  )
  return [...edits, ...values]
}

/** Removes columns from a CREATE TABLE, along with the constraints that name them. */
function buildCreateTableEdits(create: SyntaxNode, tree: SyntaxTree, { names }: Drop): PruneEdits {
  const list = listIn(create)
  if (!list) return []
  return pruneParts(list, tree, (element) => {
    const column = parseColumnDefinition(tree, element)
    return column && names.has(column.name) ? 'gone' : pruneColumnMentions(element, tree, names)
  })
}
