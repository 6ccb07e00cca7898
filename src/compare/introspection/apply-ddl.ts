import type { Alteration } from '../../sql/ddl/alteration.js'
import { type Ddl, readDdl } from '../../sql/ddl/read-ddl.js'
import { SqlText } from '../../sql/sql-text.js'
import { toLiteral, toName, toTable, toType, UnknownDdl } from './declared.js'
import {
  DECOY_SCHEMA,
  type DeclaredColumn,
  EMPTY_TABLE,
  type Relation,
  type Relations,
} from './relations.js'

type Schema = Map<string, Relation>

const CREATES_DECOY = new RegExp(
  `^CREATE (?:SCHEMA ${DECOY_SCHEMA}|(?:TABLE|VIEW) ${DECOY_SCHEMA}\\.[^;]+)$`,
)

/**
 * Returns the schema's contents after a statement has succeeded. Undefined if the statement is not
 * one of the forms that the `introspection` workload generates.
 */
export function applyDdl(before: Relations, sql: string): Relations | undefined {
  if (CREATES_DECOY.test(sql)) return before
  const ddl = readDdl(sql)
  if (!ddl || ddl.isTemporary || ddl.isReplacing || ddl.isConditional) return undefined
  const schema = new Map(before)
  try {
    applyStatement(schema, ddl)
  } catch (error) {
    if (error instanceof UnknownDdl) return undefined
    throw error
  }
  return ddl.otherClauses.length === 0 ? schema : undefined
}

function applyStatement(schema: Schema, ddl: Ddl): void {
  const { kind } = ddl
  const name = toName(ddl.name)
  if (kind === 'CREATE TABLE') schema.set(name, toTable(ddl))
  else if (kind === 'CREATE VIEW') schema.set(name, toView(schema, new SqlText(ddl.query ?? '')))
  else if (kind === 'CREATE INDEX') createIndex(schema, name, ddl)
  else if (kind === 'ALTER TABLE') alterTable(schema, name, ddl)
  else if (kind === 'DROP INDEX') dropIndex(schema, name)
  else if (kind === 'DROP TABLE' || kind === 'DROP VIEW') schema.delete(name)
  else throw new UnknownDdl()
}

/** The query must be `SELECT columns FROM table`. */
function toView(schema: Schema, query: SqlText): Relation {
  if (!query.isAt(0, 'SELECT')) throw new UnknownDdl()
  const from = query.find('FROM')
  const source = toName(query.slice(from + 1))
  const table = getRelation(schema, source)
  const columns = query.split(1, from).map(({ text }) => {
    const { name, type } = getColumn(table, toName(text))
    return { name, type, isNotNull: false }
  })
  return { ...EMPTY_TABLE, kind: 'view', columns, source }
}

function createIndex(schema: Schema, name: string, ddl: Ddl): void {
  const tableName = toName(ddl.table)
  const table = getRelation(schema, tableName)
  const added = ddl.constraints.map(({ kind, terms }) => ({
    name,
    isUnique: kind === 'unique',
    columns: terms.map(toName),
  }))
  schema.set(tableName, { ...table, indexes: [...table.indexes, ...added] })
}

function dropIndex(schema: Schema, name: string): void {
  for (const [tableName, table] of schema)
    schema.set(tableName, { ...table, indexes: table.indexes.filter((one) => one.name !== name) })
}

function alterTable(schema: Schema, name: string, ddl: Ddl): void {
  const table = getRelation(schema, name)
  if (hasDependents(schema, name)) throw new UnknownDdl()
  if (ddl.alteration?.action === 'RENAME TO') {
    schema.delete(name)
    schema.set(toName(ddl.alteration.value), table)
  } else schema.set(name, { ...table, columns: alterColumns(table, ddl) })
}

/** Whether an index, a view or a foreign key involves the table. The effects of an ALTER on these are not modeled. */
function hasDependents(relations: Relations, name: string): boolean {
  const { indexes, foreignKeys } = relations.get(name) ?? EMPTY_TABLE
  return indexes.length + foreignKeys.length > 0 || isReferenced(relations, name)
}

export function isReferenced(relations: Relations, name: string): boolean {
  return [...relations.values()].some(
    ({ source, foreignKeys }) =>
      source === name || foreignKeys.some(({ parent }) => parent === name),
  )
}

function alterColumns(table: Relation, ddl: Ddl): readonly DeclaredColumn[] {
  const { alteration, constraints } = ddl
  if (!alteration || constraints.some(({ kind }) => kind !== 'not-null')) throw new UnknownDdl()
  if (alteration.action === 'ADD') return [...table.columns, ...toTable(ddl).columns]
  const column = getColumn(table, toName(alteration.column))
  if (table.primaryKey.includes(column.name)) throw new UnknownDdl()
  if (alteration.action === 'DROP') return table.columns.filter((one) => one !== column)
  const changed = { ...column, ...toColumnChange(alteration) }
  return table.columns.map((one) => (one === column ? changed : one))
}

function toColumnChange({ action, value }: Alteration): Partial<DeclaredColumn> {
  if (action === 'RENAME') return { name: toName(value) }
  if (action === 'TYPE') return { type: toType(value) }
  if (action === 'SET DEFAULT') return { defaultValue: toLiteral(value) }
  if (action === 'DROP DEFAULT') return { defaultValue: undefined }
  return { isNotNull: action === 'SET NOT NULL' }
}

function getRelation(schema: Schema, name: string): Relation {
  const relation = schema.get(name)
  if (!relation) throw new UnknownDdl()
  return relation
}

function getColumn({ columns }: Relation, name: string): DeclaredColumn {
  const column = columns.find((one) => one.name === name)
  if (!column) throw new UnknownDdl()
  return column
}
