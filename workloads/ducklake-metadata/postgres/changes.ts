import {
  identifierName,
  listDdl,
  readDdl,
  SqlText,
  splitStatements,
} from '../../../src/building-blocks.js'
import { formatMetadataLiteral, quoteIdentifierIfNeeded } from '../catalog/value.js'

/** The tables that clients have created, with the DuckDB type of each column. */
export type CreatedTables = ReadonlyMap<string, ReadonlyMap<string, string>>

/** Whether a table holds inlined user data. Only such tables have their types mapped to PostgreSQL's. */
export function isInlinedDataTable(table: string): boolean {
  return /^ducklake_inlined_data_\d/.test(table)
}

/** The client's substitutes for types that PostgreSQL lacks, or supports only with a smaller range. */
const POSTGRES_TYPES: Readonly<Record<string, string>> = {
  DOUBLE: 'DOUBLE PRECISION',
  FLOAT: 'REAL',
  TINYINT: 'SMALLINT',
  UTINYINT: 'INTEGER',
  USMALLINT: 'INTEGER',
  UINTEGER: 'BIGINT',
  // DuckDB strings may contain NUL, but PostgreSQL strings may not.
  VARCHAR: 'BYTEA',
  BLOB: 'BYTEA',
}

const SAME =
  /^(?:BOOLEAN|SMALLINT|INTEGER|BIGINT|TIME|INTERVAL|UUID|JSON|DECIMAL(?:\(\d+, ?\d+\))?)$/i

/** The PostgreSQL type of a user column. Types without an equivalent become text. */
export function mapToPostgresType(type: string): string {
  return POSTGRES_TYPES[type.toUpperCase()] ?? (SAME.test(type) ? type : 'VARCHAR')
}

const LAKE_TABLE = /^"\$\{schema:lake\}"\."?(\w+)"?$/

export function trackTableDefinitions(before: CreatedTables, sql: string): CreatedTables {
  if (!/\bTABLE\b/.test(sql)) return before
  const tables = new Map(before)
  for (const { kind, table: path, columns, alteration } of listDdl(sql)) {
    const table = LAKE_TABLE.exec(path)?.[1]
    if (table === undefined) continue
    const added = columns.map(({ name, type }) => [identifierName(name), type] as const)
    if (kind === 'CREATE TABLE') tables.set(table, new Map(added))
    if (kind === 'DROP TABLE') tables.delete(table)
    if (!alteration) continue
    const { action, column, value = '' } = alteration
    const kept = [...(tables.get(table) ?? [])]
      .filter(([name]) => action !== 'DROP' || name !== column)
      .map(([name, type]) => [action === 'RENAME' && name === column ? value : name, type] as const)
    tables.set(table, new Map([...kept, ...added]))
  }
  return tables
}

const INSERT =
  /^(\s*INSERT INTO "\$\{schema:lake\}"\."?(ducklake_inlined_data_\d\w*?)"? VALUES\s*)(.*)$/is
const DELETE = /^\s*DELETE FROM ("\$\{schema:lake\}"\.\w+)((?: (?!WHERE\b)\w+)?(?:\s+WHERE\s.*)?)$/s

/**
 * Translates a write for PostgreSQL. A standalone DELETE selects its rows by `ctid`. If nothing
 * changes, both sides get the same text.
 */
export function translateWriteForPostgres(
  { sql, postgres = sql }: StatementTexts,
  tables: CreatedTables,
): StatementTexts {
  const parts = splitStatements(postgres).map(({ text }) => text)
  const changed = parts.map(
    (text) => translateCreateTable(text) ?? translateInsert(text, tables) ?? text,
  )
  const [first = ''] = changed
  const text = parts.length === 1 ? (toDeleteByCtid(first) ?? first) : `${changed.join(';')};`
  const isSame = postgres === sql && (text === parts[0] || changed.join() === parts.join())
  return isSame ? { sql } : { sql, postgres: text }
}

function translateCreateTable(text: string): string | undefined {
  const { kind, table = '', columns = [] } = readDdl(text) ?? {}
  if (kind !== 'CREATE TABLE' || !isInlinedDataTable(LAKE_TABLE.exec(table)?.[1] ?? ''))
    return undefined
  const list = columns.map(
    ({ name, type }) =>
      `${quoteIdentifierIfNeeded(identifierName(name))} ${mapToPostgresType(type)}`,
  )
  return text.replace(/\(.*\)/s, () => `(${list.join(', ')})`)
}

function toDeleteByCtid(text: string): string | undefined {
  const [, table, rows] = DELETE.exec(text.replace(/;\s*$/, '')) ?? []
  return table && `DELETE FROM ${table} WHERE ctid = ANY (ARRAY(SELECT ctid FROM ${table}${rows}))`
}

function translateInsert(text: string, tables: CreatedTables): string | undefined {
  const [, head = '', table = '', rows = ''] = INSERT.exec(text) ?? []
  const types = [...(tables.get(table)?.values() ?? [])]
  if (types.length === 0) return undefined
  const mapped = new SqlText(rows).split().map((row) => {
    const values = row
      .readList(0)
      .items.map((value, i) => translateLiteral(value.text, types[i] ?? ''))
    return `(${values.join(', ')})`
  })
  return head + mapped.join(', ')
}

function translateLiteral(value: string, type: string): string {
  if (value === 'NULL') return value
  const targetType = mapToPostgresType(type)
  const text = extractStringLiteral(value)
  if (targetType === 'BYTEA') return formatByteaLiteral(text ?? value, type)
  if (targetType === 'VARCHAR') return formatMetadataLiteral(text ?? value)
  return text === undefined ? value : `CAST(${formatMetadataLiteral(text)} AS ${targetType})`
}

/**
 * Extracts the string from `'x'`, `CAST('x' AS TYPE)` or `TYPE 'x'`. Undefined for other values,
 * such as numbers and lists.
 */
function extractStringLiteral(value: string): string | undefined {
  const found = /^(?:CAST\(|[A-Z][A-Z_ ]* )?'([^']*(?:''[^']*)*)'(?: AS [^']*\))?$/s.exec(value)
  return found?.[1]?.replaceAll("''", "'")
}

/** Builds a bytea literal. DuckDB prints a BLOB's non-letter bytes as `\\xFF`. */
function formatByteaLiteral(text: string, type: string): string {
  if (type.toUpperCase() !== 'BLOB') return `'\\x${Buffer.from(text, 'utf8').toString('hex')}'`
  const bytes = text.replaceAll(/\\x(..)/g, (_, hex) => String.fromCharCode(Number(`0x${hex}`)))
  return `'\\x${Buffer.from(bytes, 'latin1').toString('hex')}'`
}

/** The texts of a statement for both sides. `postgres` is absent if DuckDB accepts the same text. */
export interface StatementTexts {
  readonly sql: string
  readonly postgres?: string
}
