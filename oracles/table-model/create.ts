import { identifierName, listIn, type SyntaxNode, volatileCall } from '../../src/building-blocks.js'
import {
  type Command,
  findChildByRule,
  listReferencedTables,
  NotPredicted,
  printNodeSql,
  readTableName,
} from './command.js'
import type { ModelContext } from './model-context.js'
import { findNeededColumns } from './needed-columns.js'
import { buildWithClause, runModelQuery } from './queries.js'
import type { ForeignKey, ModelColumn, ModelTable } from './tables.js'

export async function createTable(
  command: Command,
  create: SyntaxNode,
  moment: ModelContext,
): Promise<ModelTable> {
  const name = readTableName(command, findChildByRule(create, 'QualifiedName'))
  const list = listIn(findChildByRule(create, 'CreateColumnList'))
  return list
    ? createTableFromColumns(command, { name, list }, moment)
    : createTableFromQuery(command, { name, create }, moment)
}

async function createTableFromQuery(
  command: Command,
  { name, create }: { readonly name: string; readonly create: SyntaxNode },
  moment: ModelContext,
): Promise<ModelTable> {
  const as = findChildByRule(create, 'CreateTableAs')
  const query = findChildByRule(as, 'Statement')
  if (!query || findChildByRule(as, 'WithList', 'PartitionSortedOptions'))
    throw new NotPredicted('the model does not support this CREATE TABLE')
  const names = listIn(findChildByRule(as, 'IdentifierList'))?.children.map((one) =>
    identifierName(printNodeSql(command, one)),
  )
  const table = await evaluateAsTable(command, { name, query, names }, moment).catch(
    async (error: unknown) => {
      if (!(error instanceof NotPredicted) || /\bPIVOT/i.test(command.tree.sql)) throw error
      // Except for PIVOT, the columns do not depend on the rows that the query reads.
      const tables = new Map(
        [...moment.tables].map(([key, one]) => [key, { ...one, rows: new Map() }]),
      )
      return {
        ...(await evaluateAsTable(command, { name, query, names }, { ...moment, tables })),
        rows: undefined,
      }
    },
  )
  const data = findChildByRule(as, 'WithData')
  if (data && /\bNO\b/i.test(printNodeSql(command, data))) return { ...table, rows: new Map() }
  return volatileCall(command.tree.sql) ? { ...table, rows: undefined } : table
}

/** Stores the result of a query as a table. `names` renames its first columns. */
export async function evaluateAsTable(
  command: Command,
  {
    name,
    query,
    names,
  }: { readonly name: string; readonly query: SyntaxNode; readonly names?: readonly string[] },
  { tables, evaluate, nextRow }: ModelContext,
): Promise<ModelTable> {
  const before = buildWithClause(
    tables,
    listReferencedTables(command, query),
    findNeededColumns(command, query),
  )
  const answer = await runModelQuery(
    evaluate,
    `${before}SELECT * FROM (${printNodeSql(command, query)})`,
  )
  const columns = answer.columns.map((column, at) => ({
    name: names?.[at] ?? column.name,
    type: getColumnTypeName(column),
  }))
  return {
    ...createEmptyTable(name, nextRow()),
    columns,
    rows: new Map(answer.rows.map((row) => [nextRow(), row])),
  }
}

function getColumnTypeName({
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

async function createTableFromColumns(
  command: Command,
  { name, list }: { readonly name: string; readonly list: SyntaxNode },
  { evaluate, nextRow }: ModelContext,
): Promise<ModelTable> {
  const elements = list.children.flatMap((item) => item.children[0]?.children[0] ?? [])
  const drafts = elements.map((element) =>
    element.rule === 'ColumnDefinition'
      ? parseColumnDefinition(command, element)
      : parseTableConstraint(command, element),
  )
  const columns = drafts.flatMap(({ column }) => column ?? [])
  const types = await resolveTypeNames(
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
    key.includes(column.name.toLowerCase())
      ? { ...column, isRequired: true, isInPrimaryKey: true }
      : column,
  )
}

export async function resolveTypeNames(
  types: readonly string[],
  evaluate: ModelContext['evaluate'],
): Promise<readonly string[]> {
  const casts = types.map((type, at) => `CAST(NULL AS ${type}) AS c${at}`)
  return (await runModelQuery(evaluate, `SELECT ${casts.join(', ')}`)).columns.map(
    getColumnTypeName,
  )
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

export function parseColumnDefinition(command: Command, element: SyntaxNode): TableElement {
  const name = printNodeSql(
    command,
    findChildByRule(element, 'DottedIdentifier') as SyntaxNode,
  ).replaceAll('"', '')
  const generated = findChildByRule(element, 'GeneratedColumn')
  const type = findChildByRule(element, 'Type')
  if (!type) throw new NotPredicted('a column has no type')
  const constraints = (
    element.children.find(({ kind }) => kind === 'repeat')?.children ?? []
  ).flatMap((item) => item.children[0]?.children[0] ?? [])
  const has = (rule: string) => constraints.some((one) => one.rule === rule)
  const isNull = (one: SyntaxNode) => /^null$/i.test(printNodeSql(command, one))
  const collation = constraints.find(({ rule }) => rule === 'ColumnCollation')
  if (collation && !BYTEWISE_COLLATION.test(printNodeSql(command, collation)))
    throw new NotPredicted('a column has a collation')
  const fallback = constraints.find(({ rule }) => rule === 'DefaultValue')?.children[0]
  // The grammar reads `DEFAULT 1 NOT NULL` as one expression, unlike DuckDB's parser.
  const written = fallback && printNodeSql(command, fallback)
  const value = written?.replace(/(?<!\bIS|\s)\s+NOT\s+NULL$/i, '')
  const formula = generated && findChildByRule(generated, 'Expression')
  return {
    column: {
      name,
      type: printNodeSql(command, type),
      fallback: value,
      generated: formula && printNodeSql(command, formula),
      isRequired:
        value !== written ||
        has('PrimaryKeyConstraint') ||
        constraints.some((one) => one.rule === 'NotNullConstraint' && !isNull(one)),
    },
    primary: has('PrimaryKeyConstraint') ? [name.toLowerCase()] : undefined,
    unique: has('UniqueConstraint') ? [name.toLowerCase()] : undefined,
    checks: constraints.flatMap((one) => checkIn(command, one)),
    foreignKeys: constraints.flatMap((one) =>
      one.rule === 'ForeignKeyConstraint' ? parseForeignKey(command, one, [name]) : [],
    ),
  }
}

function checkIn(command: Command, { rule, children }: SyntaxNode): readonly string[] {
  return rule === 'CheckConstraint' && children[0] ? [printNodeSql(command, children[0])] : []
}

export function parseTableConstraint(command: Command, element: SyntaxNode): TableElement {
  const constraint = findChildByRule(element, 'TopLevelConstraintList')?.children[0]
  const columns = listIn(findChildByRule(constraint, 'ColumnIdList'))?.children.map((one) =>
    printNodeSql(command, one).toLowerCase(),
  )
  switch (constraint?.rule) {
    case 'TopPrimaryKeyConstraint':
      return { primary: columns }
    case 'TopUniqueConstraint':
      return { unique: columns }
    case 'CheckConstraint':
      return { checks: checkIn(command, constraint) }
    case 'TopForeignKeyConstraint': {
      const references = findChildByRule(constraint, 'ForeignKeyConstraint')
      return {
        foreignKeys: references ? [parseForeignKey(command, references, columns ?? [])] : [],
      }
    }
    default:
      throw new NotPredicted('the model does not support this kind of constraint')
  }
}

function parseForeignKey(
  command: Command,
  references: SyntaxNode,
  columns: readonly string[],
): ForeignKey {
  const parent = readTableName(command, findChildByRule(references, 'BaseTableName'))
  const named = listIn(findChildByRule(references, 'ColumnList'))?.children ?? []
  return { columns, parent, parentColumns: named.map((one) => printNodeSql(command, one)) }
}
