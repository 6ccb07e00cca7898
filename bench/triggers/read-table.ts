import type { EngineSession } from '../../src/lab/engine.js'
import { normalizeIdentifier } from '../../src/sql/identifiers.js'
import { significantTokens, wordOf } from '../../src/sql/lexer.js'
import { readNameAt, readTarget } from '../../src/sql/statement-target.js'
import type { Column, Row, Table } from './trigger.js'

export type Definition = Omit<Table, 'rows'>

const ROWS_MAX = 5000
const OF_TABLE = 'WHERE table_oid = t.table_oid AND database_oid = t.database_oid'
const FIND_TABLE = `SELECT to_json({database: database_name, schema: schema_name, name: table_name, definition: sql,
  columns: (SELECT list({name: column_name, type: data_type, "default": column_default, isNullable: is_nullable} ORDER BY column_index) FROM duckdb_columns() ${OF_TABLE}),
  primaryKey: coalesce((SELECT first(constraint_column_names) FROM duckdb_constraints() ${OF_TABLE} AND constraint_type = 'PRIMARY KEY'), []),
  uniqueKeys: coalesce((SELECT list(constraint_column_names) FROM duckdb_constraints() ${OF_TABLE} AND constraint_type = 'UNIQUE'), []),
  indexes: coalesce((SELECT list(sql) FROM duckdb_indexes() ${OF_TABLE}), [])})::VARCHAR
FROM duckdb_tables() t WHERE lower(table_name) = $1 AND CASE
  WHEN $2 = '' THEN temporary OR in_search_path(database_name, schema_name)
  WHEN $3 = '' THEN lower(schema_name) = $2 AND database_name = current_database() OR lower(database_name) = $2
  ELSE lower(schema_name) = $2 AND lower(database_name) = $3 END
ORDER BY temporary DESC, database_name = current_database() DESC, schema_name = current_schema() DESC, schema_name = 'main' DESC LIMIT 1`

const quote = (name: string): string => `"${name.replaceAll('"', '""')}"`

/** The parts of the name of the table that a statement writes or defines, last part first. */
export function findTableName(sql: string, words: string): readonly string[] | undefined {
  const tokens = significantTokens(sql)
  const after = (word: string) =>
    readNameAt(tokens, tokens.findIndex((one) => wordOf(one) === word) + 1)
  const target = readTarget(sql)
  const isDefinition = /^(?:CREATE|ALTER|DROP)/.test(words)
  const name = /^CREATE (?:UNIQUE )?INDEX/.test(words)
    ? after('ON')
    : words.startsWith('COMMENT ON ')
      ? after(words.split(' ')[2] ?? '')
      : (!isDefinition || target?.head.includes('TABLE')) && target
  if (!name) return undefined
  const parts = significantTokens(name.text).filter(({ text }) => text !== '.')
  const reversed = parts.map(({ text }) => normalizeIdentifier(text)).reverse()
  return reversed.slice(words.startsWith('COMMENT ON COLUMN') ? 1 : 0)
}

export async function readDefinition(
  session: EngineSession,
  parts: readonly string[],
): Promise<Definition | undefined> {
  const parameters = [0, 1, 2].map((at) => ({ type: 'VARCHAR', text: parts[at] ?? '' }))
  const [row] = (await session.execute(FIND_TABLE, parameters)).rows
  if (!row) return undefined
  const table = JSON.parse(String(row[0])) as Definition
  const isGenerated = ({ name, type }: Column): boolean =>
    [name, quote(name)].some((one) => table.definition.includes(`${one} ${type} GENERATED ALWAYS`))
  const columns = table.columns.map((one) => ({ ...one, isGenerated: isGenerated(one) }))
  return { ...table, columns }
}

export async function readRows(session: EngineSession, table: Definition): Promise<Table> {
  const name = [table.database, table.schema, table.name].map(quote).join('.')
  const sql = `SELECT COLUMNS(*)::VARCHAR FROM ${name} LIMIT ${ROWS_MAX}`
  const rows = (await session.execute(sql, [])).rows.map(
    (row) => Object.fromEntries(table.columns.map((one, at) => [one.name, row[at]])) as Row,
  )
  return { ...table, rows }
}

export function subtractRows(table: Table | undefined, other: Table | undefined): readonly Row[] {
  const left = Map.groupBy(other?.rows ?? [], (row) => JSON.stringify(row))
  return (table?.rows ?? []).filter((row) => !left.get(JSON.stringify(row))?.pop())
}
