import type { Outcome } from '../../../core/outcome.js'
import { type Plan, planOfStatements } from '../../../core/plan.js'
import { type Statement, statement } from '../../../core/statement.js'
import { normalizeIdentifier, quoteIdentifier, quoteString } from '../../../sql/identifiers.js'
import { significantTokens } from '../../../sql/lexer.js'

export interface UserTable {
  readonly schema: string
  readonly name: string
}

export type Ask = (sql: string) => Promise<Outcome>

/** An information_schema condition that excludes the system schemas and goldeneye's own. */
export const IN_USER_SCHEMAS =
  "table_schema NOT IN ('pg_catalog', 'information_schema') AND table_schema NOT LIKE 'goldeneye%'"

export async function listUserTables(ask: Ask): Promise<readonly UserTable[]> {
  const outcome = await ask(
    `SELECT table_schema, table_name FROM information_schema.tables WHERE table_type = 'BASE TABLE' AND ${IN_USER_SCHEMAS} ORDER BY 1, 2`,
  )
  if (outcome.kind !== 'rows') return []
  return outcome.rows.map(([schema, name]) => ({ schema: schema ?? '', name: name ?? '' }))
}

export function qualifiedTableName({ schema, name }: UserTable): string {
  return `${quoteIdentifier(schema)}.${quoteIdentifier(name)}`
}

export interface CopiedCase {
  readonly plan: Plan
  /** Whether the tables have all of their rows. */
  readonly isWhole: boolean
}

/** More rows would make the script unreadable. */
const ROWS_COPIED = 50

/**
 * Builds a self-contained case that creates the statement's tables with some of their rows, then
 * runs it. Returns undefined if a table cannot be read.
 */
export async function buildCaseWithTables(
  sent: Statement,
  tables: readonly UserTable[],
  { ask, isDuckDB }: { readonly ask: Ask; readonly isDuckDB: boolean },
): Promise<CopiedCase | undefined> {
  const words = new Set(significantTokens(sent.sql).map(({ text }) => normalizeIdentifier(text)))
  const named = tables.filter(({ name }) => words.has(name.toLowerCase()))
  const statements: Statement[] = []
  let isWhole = true
  for (const table of named) {
    const made = await copyOf(table, { ask, isDuckDB })
    if (!made) return undefined
    for (const sql of made.statements) statements.push(statement(sql))
    isWhole &&= made.isWhole
  }
  const sql = named.reduce(
    (text, table) => text.replaceAll(buildSchemaQualifierRegex(table), ''),
    sent.sql,
  )
  return { plan: planOfStatements([...statements, { ...sent, sql }]), isWhole }
}

/**
 * Matches the table's schema qualifier. It is removed, because the case creates the table in its
 * own schema.
 */
function buildSchemaQualifierRegex({ schema, name }: UserTable): RegExp {
  return new RegExp(
    `"?\\b${RegExp.escape(schema)}\\b"?\\s*\\.\\s*(?="?${RegExp.escape(name)}\\b)`,
    'gi',
  )
}

async function copyOf(
  table: UserTable,
  { ask, isDuckDB }: { readonly ask: Ask; readonly isDuckDB: boolean },
): Promise<{ readonly statements: readonly string[]; readonly isWhole: boolean } | undefined> {
  const [schema, name] = [quoteString(table.schema), quoteString(table.name)]
  const described = await ask(
    isDuckDB
      ? `SELECT column_name, data_type FROM information_schema.columns WHERE table_schema = ${schema} AND table_name = ${name} ORDER BY ordinal_position`
      : `SELECT attname, format_type(atttypid, atttypmod) FROM pg_attribute WHERE attrelid = ${quoteString(qualifiedTableName(table))}::regclass AND attnum > 0 AND NOT attisdropped ORDER BY attnum`,
  )
  if (described.kind !== 'rows' || described.rows.length === 0) return undefined
  // The same engine can cast this text back to the value.
  const texts = described.rows.map(
    ([column]) => `CAST(${quoteIdentifier(column ?? '')} AS VARCHAR)`,
  )
  const data = await ask(
    `SELECT ${texts.join(', ')} FROM ${qualifiedTableName(table)} LIMIT ${ROWS_COPIED + 1}`,
  )
  if (data.kind !== 'rows') return undefined
  const columns = described.rows.map(
    ([column, type]) => `${quoteIdentifier(column ?? '')} ${type ?? ''}`,
  )
  const rows = data.rows
    .slice(0, ROWS_COPIED)
    .map((row) => `(${row.map((cell) => (cell === null ? 'NULL' : quoteString(cell))).join(', ')})`)
  const target = quoteIdentifier(table.name)
  const statements = [
    `CREATE TABLE ${target} (${columns.join(', ')})`,
    ...(rows.length > 0 ? [`INSERT INTO ${target} VALUES ${rows.join(', ')}`] : []),
  ]
  return { statements, isWhole: data.rows.length <= ROWS_COPIED }
}
