import {
  identifierName,
  quoteIdentifier,
  type SyntaxNode,
  significantTokens,
} from '../../src/building-blocks.js'
import { type Command, NotPredicted, partOf, tableName, textIn } from './command.js'
import { withRows } from './constraints.js'
import { columnIn, constraintIn, requireKey, typesOf } from './create.js'
import type { ModelContext } from './model-context.js'
import { defaultsOf } from './new-rows.js'
import { ROW, runModelQuery, tableRelation } from './queries.js'
import {
  columnAt,
  knownTable,
  type ModelColumn,
  type ModelTable,
  type RowsByNumber,
} from './tables.js'

type Known = ModelTable & { readonly rows: RowsByNumber }

/** Applies ALTER TABLE. Returns the table's old name and the altered table, which may have a new name. */
export async function alterTable(
  command: Command,
  alter: SyntaxNode,
  moment: ModelContext,
): Promise<{ readonly before: string; readonly after: ModelTable }> {
  const before = tableName(command, partOf(alter, 'BaseTableName'))
  const table = knownTable(moment.tables, before)
  const [item, ...others] = alter.children.find(({ kind }) => kind === 'list')?.children ?? []
  const what = item?.children[0]?.children[0]
  if (!what || others.length > 0) throw new NotPredicted('it makes several changes to a table')
  return { before, after: await applyAlteration(command, { table, what }, moment) }
}

async function applyAlteration(
  command: Command,
  { table, what }: { readonly table: Known; readonly what: SyntaxNode },
  moment: ModelContext,
): Promise<ModelTable> {
  switch (what.rule) {
    case 'AddColumn':
      return addColumn(command, { table, what }, moment)
    case 'AddConstraint': {
      const { primary } = constraintIn(command, partOf(what, 'TopLevelConstraint') ?? what)
      if (!primary) throw new NotPredicted('it adds a constraint other than a primary key')
      const columns = requireKey(table.columns, primary)
      return withRows(
        { ...table, columns, keys: [primary, ...table.keys], rows: new Map() },
        table.rows,
        moment,
      )
    }
    case 'DropColumn':
      return withoutColumn(table, findColumnIndex(command, what, table))
    case 'RenameColumn': {
      const at = findColumnIndex(command, what, table)
      return renameModelColumn(table, at, nameOf(command, what.children.at(-1)))
    }
    case 'RenameAlter':
      return { ...table, name: nameOf(command, what.children.at(-1)).toLowerCase() }
    case 'AlterColumn':
      return alterColumn(command, { table, what }, moment)
    default:
      throw new NotPredicted('the model does not support this ALTER TABLE')
  }
}

function nameOf(command: Command, node: SyntaxNode | undefined): string {
  return node ? identifierName(textIn(command, node)) : ''
}

function findColumnIndex(command: Command, what: SyntaxNode, table: ModelTable): number {
  return columnAt(table, nameOf(command, partOf(what, 'NestedColumnName')))
}

async function addColumn(
  command: Command,
  { table, what }: { readonly table: Known; readonly what: SyntaxNode },
  moment: ModelContext,
): Promise<ModelTable> {
  const entry = partOf(what, 'AddColumnEntry') as SyntaxNode
  const { column, ...constraints } = columnIn(command, entry)
  const isConstrained =
    constraints.primary || constraints.unique || constraints.checks?.length || column?.generated
  if (!column || isConstrained) throw new NotPredicted('it adds a column with a constraint')
  if (column.name.includes('.')) throw new NotPredicted('it adds a struct field')
  const isThere = table.columns.some(({ name }) => name.toLowerCase() === column.name.toLowerCase())
  if (isThere && partOf(what, 'IfNotExists')) return table
  const [type = ''] = await typesOf([column.type], moment.evaluate)
  const columns = [...table.columns, { ...column, type }]
  const [value] = (await defaultsOf({ ...table, columns: [{ ...column, type }] }, moment)) ?? []
  const rows = [...table.rows].map(
    ([number, row]) => [number, [...row, value?.() ?? null]] as const,
  )
  return { ...table, columns, rows: new Map(rows) }
}

function withoutColumn(table: Known, at: number): ModelTable {
  const name = table.columns[at]?.name.toLowerCase() ?? ''
  const used = [...table.keys.flat(), ...table.foreignKeys.flatMap(({ columns }) => columns)]
  if (used.includes(name) || isInExpression(table, name))
    throw new NotPredicted('it drops a column with a constraint')
  const rows = [...table.rows].map(([number, row]) => [number, row.toSpliced(at, 1)] as const)
  return { ...table, columns: table.columns.toSpliced(at, 1), rows: new Map(rows) }
}

function isInExpression({ checks, columns }: ModelTable, name: string): boolean {
  const texts = [...checks, ...columns.map(({ generated }) => generated ?? '')]
  return significantTokens(texts.join(' ')).some(
    ({ text }) => identifierName(text).toLowerCase() === name,
  )
}

function renameModelColumn(table: Known, at: number, name: string): ModelTable {
  const old = table.columns[at]?.name.toLowerCase() ?? ''
  const used = [
    ...table.foreignKeys.map(({ columns }) => columns),
    ...Object.values(table.indexKeys ?? {}),
  ]
  if (isInExpression(table, old) || used.flat().includes(old))
    throw new NotPredicted('it renames a column with a constraint')
  const keys = table.keys.map((key) =>
    key.includes(old) ? key.with(key.indexOf(old), name.toLowerCase()) : key,
  )
  return { ...withColumn(table, at, { name }), keys }
}

function withColumn<T extends ModelTable>(table: T, at: number, more: Partial<ModelColumn>): T {
  const column = { ...(table.columns[at] as ModelColumn), ...more }
  return { ...table, columns: table.columns.with(at, column) }
}

async function alterColumn(
  command: Command,
  { table, what }: { readonly table: Known; readonly what: SyntaxNode },
  moment: ModelContext,
): Promise<ModelTable> {
  const at = findColumnIndex(command, what, table)
  const entry = partOf(what, 'AlterColumnEntry')?.children[0]
  const change = entry?.rule === 'AddOrDropDefault' ? entry.children[0] : entry
  switch (change?.rule) {
    case 'AddDefault':
      return withColumn(table, at, { fallback: textIn(command, change.children[0] as SyntaxNode) })
    case 'DropDefault':
      return withColumn(table, at, { fallback: undefined })
    case 'ChangeNullability': {
      const isRequired = /^set/i.test(textIn(command, change))
      const after = withColumn(table, at, { isRequired })
      return withRows({ ...after, rows: new Map() }, table.rows, moment)
    }
    case 'AlterType':
      return withType(command, { table, at, change }, moment)
    default:
      throw new NotPredicted('the model does not support this ALTER COLUMN')
  }
}

async function withType(
  command: Command,
  {
    table,
    at,
    change,
  }: { readonly table: Known; readonly at: number; readonly change: SyntaxNode },
  { evaluate }: ModelContext,
): Promise<ModelTable> {
  const node = partOf(change, 'Type')
  const using = partOf(change, 'UsingExpression')?.children[0]
  if (!node) throw new NotPredicted('it changes a column without a type')
  const [type = ''] = await typesOf([textIn(command, node)], evaluate)
  const name = quoteIdentifier(table.columns[at]?.name ?? '')
  const text = using ? textIn(command, using) : name
  const given = tableRelation(table, 'all', { isNumbered: true })
  const query = `WITH ${given} SELECT ${ROW}, CAST((${text}) AS ${type}) FROM ${quoteIdentifier(table.name)}`
  const values = new Map(
    (await runModelQuery(evaluate, query)).rows.map(([key, cell]) => [Number(key), cell]),
  )
  const rows = [...table.rows].map(([number, row]) => {
    return [number, row.with(at, values.get(number) ?? null)] as const
  })
  return { ...withColumn(table, at, { type }), rows: new Map(rows) }
}
