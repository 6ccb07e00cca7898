import { DdlReader, UnknownDdl } from './ddl-reader.js'
import {
  DECOY_SCHEMA,
  type DeclaredColumn,
  EMPTY_TABLE,
  type ForeignKey,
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
  const reader = new DdlReader(sql)
  const schema = new Map(before)
  try {
    applyStatement(schema, reader)
  } catch (error) {
    if (error instanceof UnknownDdl) return undefined
    throw error
  }
  return reader.isAtEnd ? schema : undefined
}

function applyStatement(schema: Schema, reader: DdlReader): void {
  if (reader.accept('CREATE TABLE')) schema.set(reader.readName(), readTable(reader))
  else if (reader.accept('CREATE VIEW')) schema.set(reader.readName(), readView(schema, reader))
  else if (reader.accept('CREATE INDEX')) createIndex(schema, reader, false)
  else if (reader.accept('CREATE UNIQUE INDEX')) createIndex(schema, reader, true)
  else if (reader.accept('ALTER TABLE')) alterTable(schema, reader)
  else if (reader.accept('DROP INDEX')) dropIndex(schema, reader.readName())
  else if (reader.accept('DROP TABLE') || reader.accept('DROP VIEW'))
    schema.delete(reader.readName())
  else throw new UnknownDdl()
}

function readTable(reader: DdlReader): Relation {
  const columns: DeclaredColumn[] = []
  const foreignKeys: ForeignKey[] = []
  const primaryKey: string[] = []
  reader.read('(')
  reader.readList(() => {
    if (reader.accept('PRIMARY KEY')) primaryKey.push(...reader.readNames())
    else if (reader.accept('FOREIGN KEY')) foreignKeys.push(readForeignKey(reader))
    else columns.push(readColumn(reader))
  })
  reader.read(')')
  return {
    ...EMPTY_TABLE,
    columns: columns.map((one) =>
      primaryKey.includes(one.name) ? { ...one, isNotNull: true } : one,
    ),
    primaryKey,
    foreignKeys,
  }
}

function readColumn(reader: DdlReader): DeclaredColumn {
  const name = reader.readName()
  const type = reader.readType()
  const defaultValue = reader.accept('DEFAULT') ? reader.readLiteral() : undefined
  return { name, type, defaultValue, isNotNull: reader.accept('NOT NULL') }
}

function readForeignKey(reader: DdlReader): ForeignKey {
  const columns = reader.readNames()
  reader.read('REFERENCES')
  return { columns, parent: reader.readName(), parentColumns: reader.readNames() }
}

function readView(schema: Schema, reader: DdlReader): Relation {
  reader.read('AS SELECT')
  const names = reader.readList(() => reader.readName())
  reader.read('FROM')
  const source = reader.readName()
  const table = getRelation(schema, source)
  const columns = names.map((name) => {
    return { name, type: getColumn(table, name).type, isNotNull: false }
  })
  return { ...EMPTY_TABLE, kind: 'view', columns, source }
}

function createIndex(schema: Schema, reader: DdlReader, isUnique: boolean): void {
  const name = reader.readName()
  reader.read('ON')
  const tableName = reader.readName()
  const table = getRelation(schema, tableName)
  const index = { name, isUnique, columns: reader.readNames() }
  schema.set(tableName, { ...table, indexes: [...table.indexes, index] })
}

function dropIndex(schema: Schema, name: string): void {
  for (const [tableName, table] of schema)
    schema.set(tableName, { ...table, indexes: table.indexes.filter((one) => one.name !== name) })
}

function alterTable(schema: Schema, reader: DdlReader): void {
  const name = reader.readName()
  const table = getRelation(schema, name)
  if (hasDependents(schema, name)) throw new UnknownDdl()
  if (reader.accept('RENAME TO')) {
    schema.delete(name)
    schema.set(reader.readName(), table)
  } else schema.set(name, { ...table, columns: alterColumns(table, reader) })
}

/** Whether an index, a view or a foreign key involves the table. The effects of an ALTER on these are not modeled. */
export function hasDependents(relations: Relations, name: string): boolean {
  const { indexes, foreignKeys } = relations.get(name) ?? EMPTY_TABLE
  return indexes.length + foreignKeys.length > 0 || isReferenced(relations, name)
}

export function isReferenced(relations: Relations, name: string): boolean {
  return [...relations.values()].some(
    ({ source, foreignKeys }) =>
      source === name || foreignKeys.some(({ parent }) => parent === name),
  )
}

function alterColumns(table: Relation, reader: DdlReader): readonly DeclaredColumn[] {
  if (reader.accept('ADD COLUMN')) return [...table.columns, readColumn(reader)]
  const verb = ['DROP', 'RENAME', 'ALTER'].find((word) => reader.accept(`${word} COLUMN`))
  const column = getColumn(table, reader.readName())
  if (!verb || table.primaryKey.includes(column.name)) throw new UnknownDdl()
  if (verb === 'DROP') return table.columns.filter((one) => one !== column)
  const changed = { ...column, ...readColumnChange(reader) }
  return table.columns.map((one) => (one === column ? changed : one))
}

function readColumnChange(reader: DdlReader): Partial<DeclaredColumn> {
  if (reader.accept('TO')) return { name: reader.readName() }
  if (reader.accept('TYPE')) return { type: reader.readType() }
  if (reader.accept('SET NOT NULL')) return { isNotNull: true }
  if (reader.accept('DROP NOT NULL')) return { isNotNull: false }
  if (reader.accept('SET DEFAULT')) return { defaultValue: reader.readLiteral() }
  reader.read('DROP DEFAULT')
  return { defaultValue: undefined }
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
