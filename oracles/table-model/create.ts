import { listIn, type SyntaxNode } from '../../src/building-blocks.js'
import { type Command, NotPredicted, partOf, tableName, tablesIn, textIn } from './command.js'
import type { ModelContext } from './model-context.js'
import { findNeededColumns } from './needed-columns.js'
import { runModelQuery, withTables } from './queries.js'
import type { ForeignKey, ModelColumn, ModelTable } from './tables.js'

export async function createTable(
  command: Command,
  create: SyntaxNode,
  moment: ModelContext,
): Promise<ModelTable> {
  const name = tableName(command, partOf(create, 'QualifiedName'))
  const list = listIn(partOf(create, 'CreateColumnList'))
  return list
    ? withColumns(command, { name, list }, moment)
    : fromQuery(command, { name, create }, moment)
}

async function fromQuery(
  command: Command,
  { name, create }: { readonly name: string; readonly create: SyntaxNode },
  { tables, evaluate, nextRow }: ModelContext,
): Promise<ModelTable> {
  const as = partOf(create, 'CreateTableAs')
  const query = partOf(as, 'Statement')
  if (!query || partOf(as, 'IdentifierList', 'WithData', 'WithList', 'PartitionSortedOptions'))
    throw new NotPredicted('the model does not support this CREATE TABLE')
  const before = withTables(tables, tablesIn(command, query), findNeededColumns(command, query))
  const answer = await runModelQuery(evaluate, `${before}SELECT * FROM (${textIn(command, query)})`)
  const columns = answer.columns.map((column) => ({ name: column.name, type: nameOfType(column) }))
  return {
    ...createEmptyTable(name, nextRow()),
    columns,
    rows: new Map(answer.rows.map((row) => [nextRow(), row])),
  }
}

function nameOfType({
  type,
}: {
  readonly type: { readonly kind: string; readonly name?: string }
}) {
  return type.name ?? ''
}

function createEmptyTable(name: string, numbering: number): ModelTable {
  const nothing = { columns: [], keys: [], checks: [], foreignKeys: [] }
  return { name, ...nothing, rows: new Map(), numbering }
}

async function withColumns(
  command: Command,
  { name, list }: { readonly name: string; readonly list: SyntaxNode },
  { evaluate, nextRow }: ModelContext,
): Promise<ModelTable> {
  const elements = list.children.flatMap((item) => item.children[0]?.children[0] ?? [])
  const drafts = elements.map((element) =>
    element.rule === 'ColumnDefinition'
      ? columnIn(command, element)
      : constraintIn(command, element),
  )
  const columns = drafts.flatMap(({ column }) => column ?? [])
  const types = await typesOf(
    columns.map(({ type }) => type),
    evaluate,
  )
  return {
    ...createEmptyTable(name, nextRow()),
    columns: requireKey(
      columns.map((column, at) => ({ ...column, type: types[at] ?? column.type })),
      drafts.flatMap(({ primary }) => primary ?? []),
    ),
    keys: [
      ...drafts.flatMap(({ primary }) => (primary ? [primary] : [])),
      ...drafts.flatMap(({ unique }) => (unique ? [unique] : [])),
    ],
    checks: drafts.flatMap(({ checks }) => checks ?? []),
    foreignKeys: drafts.flatMap(({ foreignKeys }) => foreignKeys ?? []),
  }
}

/** Marks the columns of a primary key as NOT NULL. */
export function requireKey(
  columns: readonly ModelColumn[],
  key: readonly string[],
): readonly ModelColumn[] {
  return columns.map((column) =>
    key.includes(column.name.toLowerCase()) ? { ...column, isRequired: true } : column,
  )
}

export async function typesOf(
  types: readonly string[],
  evaluate: ModelContext['evaluate'],
): Promise<readonly string[]> {
  const casts = types.map((type, at) => `CAST(NULL AS ${type}) AS c${at}`)
  return (await runModelQuery(evaluate, `SELECT ${casts.join(', ')}`)).columns.map(nameOfType)
}

/** One parsed element of a CREATE TABLE: a column definition or a table constraint. */
interface TableElement {
  readonly column?: ModelColumn
  readonly primary?: readonly string[]
  readonly unique?: readonly string[]
  readonly checks?: readonly string[]
  readonly foreignKeys?: readonly ForeignKey[]
}

/** Collations that equal DuckDB's default byte order. */
const BYTEWISE_COLLATION = /^COLLATE\s+"?(?:C|POSIX)"?$/i

export function columnIn(command: Command, element: SyntaxNode): TableElement {
  const name = textIn(command, partOf(element, 'DottedIdentifier') as SyntaxNode).replaceAll(
    '"',
    '',
  )
  const generated = partOf(element, 'GeneratedColumn')
  const type = partOf(element, 'Type')
  if (!type) throw new NotPredicted('a column has no type')
  const constraints = (
    element.children.find(({ kind }) => kind === 'repeat')?.children ?? []
  ).flatMap((item) => item.children[0]?.children[0] ?? [])
  const has = (rule: string) => constraints.some((one) => one.rule === rule)
  const isNull = (one: SyntaxNode) => /^null$/i.test(textIn(command, one))
  const collation = constraints.find(({ rule }) => rule === 'ColumnCollation')
  if (collation && !BYTEWISE_COLLATION.test(textIn(command, collation)))
    throw new NotPredicted('a column has a collation')
  const fallback = constraints.find(({ rule }) => rule === 'DefaultValue')?.children[0]
  // The grammar reads `DEFAULT 1 NOT NULL` as one expression, unlike DuckDB's parser.
  const written = fallback && textIn(command, fallback)
  const value = written?.replace(/(?<!\bIS)\s+NOT\s+NULL$/i, '')
  const formula = generated && partOf(generated, 'Expression')
  return {
    column: {
      name,
      type: textIn(command, type),
      fallback: value,
      generated: formula && textIn(command, formula),
      isRequired:
        value !== written ||
        has('PrimaryKeyConstraint') ||
        constraints.some((one) => one.rule === 'NotNullConstraint' && !isNull(one)),
    },
    primary: has('PrimaryKeyConstraint') ? [name.toLowerCase()] : undefined,
    unique: has('UniqueConstraint') ? [name.toLowerCase()] : undefined,
    checks: constraints.flatMap((one) => checkIn(command, one)),
    foreignKeys: constraints.flatMap((one) =>
      one.rule === 'ForeignKeyConstraint' ? foreignKeyIn(command, one, [name]) : [],
    ),
  }
}

function checkIn(command: Command, { rule, children }: SyntaxNode): readonly string[] {
  return rule === 'CheckConstraint' && children[0] ? [textIn(command, children[0])] : []
}

export function constraintIn(command: Command, element: SyntaxNode): TableElement {
  const constraint = partOf(element, 'TopLevelConstraintList')?.children[0]
  const columns = listIn(partOf(constraint, 'ColumnIdList'))?.children.map((one) =>
    textIn(command, one).toLowerCase(),
  )
  switch (constraint?.rule) {
    case 'TopPrimaryKeyConstraint':
      return { primary: columns }
    case 'TopUniqueConstraint':
      return { unique: columns }
    case 'CheckConstraint':
      return { checks: checkIn(command, constraint) }
    case 'TopForeignKeyConstraint': {
      const references = partOf(constraint, 'ForeignKeyConstraint')
      return { foreignKeys: references ? [foreignKeyIn(command, references, columns ?? [])] : [] }
    }
    default:
      throw new NotPredicted('the model does not support this kind of constraint')
  }
}

function foreignKeyIn(
  command: Command,
  references: SyntaxNode,
  columns: readonly string[],
): ForeignKey {
  const parent = tableName(command, partOf(references, 'BaseTableName'))
  const named = listIn(partOf(references, 'ColumnList'))?.children ?? []
  return { columns, parent, parentColumns: named.map((one) => textIn(command, one)) }
}
