import type { CatalogColumn, CatalogTable } from '../../../generate/corpus/source.js'
import { getSql, type Steps, toStep } from '../../../generate/corpus/steps.js'
import { toLowerName } from '../../../generate/corpus/tables.js'
import { findClosingBracket, splitAtCommas } from '../../../sql/brackets.js'
import { quoteIdentifier } from '../../../sql/identifiers.js'
import { significantTokens, wordOf } from '../../../sql/lexer.js'
import { PRIVATE_SCHEMA, withPrivateDatabase } from '../../../targets/duckdb/private-database.js'
import { findValidValues, type ReadColumn } from './valid-values.js'

interface Constraint {
  readonly type: string
  readonly columns: readonly string[]
  readonly expression: string | null
  readonly parent: string | null
  readonly parentColumns: readonly string[]
}

interface TableEntry {
  readonly database: string
  readonly schema: string
  readonly name: string
  readonly sql: string
  readonly rowCount: number
  readonly columns: readonly { name: string; type: string; isRequired: boolean }[]
  readonly constraints: readonly Constraint[]
}

/** The result is hexadecimal, because sessions translate the guard's names in plain text. */
const TABLES_QUERY = `
  SELECT hex(to_json({
    'database': t.database_name, 'schema': t.schema_name, 'name': t.table_name, 'sql': t.sql,
    'rowCount': t.estimated_size,
    'columns': (
      SELECT list({'name': column_name, 'type': data_type, 'isRequired': NOT is_nullable} ORDER BY column_index)
      FROM duckdb_columns() c WHERE c.table_oid = t.table_oid),
    'constraints': (
      SELECT coalesce(list({
        'type': constraint_type, 'columns': constraint_column_names, 'expression': expression,
        'parent': referenced_table, 'parentColumns': referenced_column_names} ORDER BY constraint_index), [])
      FROM duckdb_constraints() k WHERE k.table_oid = t.table_oid) || (
      SELECT coalesce(list({
        'type': 'UNIQUE', 'columns': regexp_extract_all(expressions, '\\w+'), 'expression': NULL,
        'parent': NULL, 'parentColumns': []} ORDER BY index_name), [])
      FROM duckdb_indexes() i WHERE i.table_oid = t.table_oid AND is_unique)
  })::VARCHAR)
  FROM duckdb_tables() t WHERE NOT t.temporary ORDER BY t.database_name, t.schema_name, t.table_name`

/**
 * Runs definitions on a private DuckDB and reads its catalog, so the result is the same for every
 * reference. Parents come before their children.
 */
export function readCatalogTables(steps: Steps): Promise<readonly CatalogTable[]> {
  return withPrivateDatabase('guarded', async (run) => {
    for (const step of steps) await run(step)
    const read: ReadColumn = async (sql) => {
      const outcome = await run(toStep('catalog reader', sql))
      return outcome?.kind === 'rows' ? outcome.rows.flatMap(([cell]) => cell ?? []) : []
    }
    const entries = (await read(TABLES_QUERY)).map(
      (hex) => JSON.parse(Buffer.from(hex, 'hex').toString()) as TableEntry,
    )
    const movesSession = steps.some((step) =>
      /^USE\b|\bsearch_path\b|^SET\s+schema\b/i.test(getSql(step)),
    )
    const tables = new Map<TableEntry, CatalogTable>()
    const visit = async (entry: TableEntry): Promise<CatalogTable> => {
      const parents = new Map<Constraint, CatalogTable>()
      for (const constraint of entry.constraints) {
        const parent = entries.find((one) => one !== entry && isReferenced(one, entry, constraint))
        if (parent) parents.set(constraint, tables.get(parent) ?? (await visit(parent)))
      }
      const table = await describeTable(entry, { parents, read, movesSession })
      tables.set(entry, table)
      return table
    }
    for (const entry of entries) if (!tables.has(entry)) await visit(entry)
    return [...tables.values()]
  })
}

function isReferenced(one: TableEntry, child: TableEntry, { parent }: Constraint): boolean {
  return (
    one.database === child.database &&
    one.schema === child.schema &&
    one.name.toLowerCase() === parent?.toLowerCase()
  )
}

interface TableContext {
  readonly parents: ReadonlyMap<Constraint, CatalogTable>
  readonly read: ReadColumn
  /** The file changes its default schema, so every name needs a qualifier. */
  readonly movesSession: boolean
}

async function describeTable(entry: TableEntry, context: TableContext): Promise<CatalogTable> {
  const columns: CatalogColumn[] = []
  for (const column of entry.columns) {
    const words = listDefinitionWords(entry.sql, column.name)
    const collation = words.includes('COLLATE')
      ? ` COLLATE ${words[words.indexOf('COLLATE') + 1]}`
      : ''
    columns.push({
      ...column,
      name: quoteIdentifier(column.name),
      queryType: column.type + collation,
      isGenerated: words.includes('GENERATED'),
      values: await chooseValues(column, entry, context),
    })
  }
  const keys = entry.constraints
    .filter(({ type }) => type === 'PRIMARY KEY' || type === 'UNIQUE')
    .map((key) => key.columns.map(quoteIdentifier))
    .filter(
      (key) => key.length > 0 && key.every((name) => columns.some((one) => one.name === name)),
    )
  return {
    name: formatTableName(entry, context),
    bareName: entry.name.toLowerCase(),
    parents: [...context.parents.values()].map(({ name }) => name),
    rowCount: entry.rowCount,
    columns,
    keys,
  }
}

/** Undefined if the generator's own values for the type will do. */
async function chooseValues(
  column: TableEntry['columns'][number],
  { constraints }: TableEntry,
  { parents, read }: TableContext,
): Promise<readonly string[] | undefined> {
  const own = constraints.filter(({ columns }) => columns.includes(column.name))
  const foreign = own.find(({ type }) => type === 'FOREIGN KEY')
  if (foreign) {
    const target = foreign.parentColumns[foreign.columns.indexOf(column.name)]?.toLowerCase()
    const parent = parents.get(foreign)
    // A self-reference gets only NULL, because DuckDB rejects a parent row from the same INSERT.
    return parent
      ? parent.columns.find(({ name }) => toLowerName({ text: name }) === target)?.values
      : []
  }
  const checks = own.flatMap(
    ({ columns, expression }) => (new Set(columns).size === 1 && expression) || [],
  )
  const [, width, scale] = /^DECIMAL\((\d+),(\d+)\)$/.exec(column.type) ?? []
  const isNarrow = Number(width) - Number(scale) < 2
  return checks.length > 0 || isNarrow ? findValidValues(column, checks, read) : undefined
}

/** The catalog has generated columns and collations only in the table's SQL. */
function listDefinitionWords(sql: string, column: string): readonly string[] {
  const tokens = significantTokens(sql)
  const open = tokens.findIndex(({ text }) => text === '(')
  const definition = splitAtCommas(tokens.slice(open + 1, findClosingBracket(tokens, open))).find(
    ([name]) => name && toLowerName(name) === column.toLowerCase(),
  )
  return definition?.slice(1).map(wordOf) ?? []
}

/** Turns the names that the guard gave to schemas and databases back into placeholders. */
function formatTableName(
  { database, schema, name }: TableEntry,
  { movesSession }: TableContext,
): string {
  const table = quoteIdentifier(name)
  const getSuffix = (own: string): string => own.slice(PRIVATE_SCHEMA.length + 1)
  if (database.startsWith(PRIVATE_SCHEMA))
    return `\${db:${getSuffix(database)}}.${quoteIdentifier(schema)}.${table}`
  if (schema !== PRIVATE_SCHEMA) return `\${schema:${getSuffix(schema)}}.${table}`
  return movesSession ? `\${schema}.${table}` : table
}
