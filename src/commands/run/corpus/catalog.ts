import { toStep } from '../../../generate/corpus/steps.js'
import { quoteIdentifier } from '../../../sql/identifiers.js'
import { PRIVATE_SCHEMA, type RunStep } from '../../../targets/duckdb/private-database.js'

interface Constraint {
  readonly type: string
  readonly columns: readonly string[]
  readonly expression: string | null
  readonly parent: string | null
  readonly parentColumns: readonly string[]
}

interface Entry {
  readonly database: string
  readonly schema: string
  readonly name: string
}

export interface TableEntry extends Entry {
  readonly sql: string
  readonly rowCount: number
  readonly columns: readonly { name: string; type: string; isRequired: boolean }[]
  /** Includes unique indexes, with the type `INDEX`. */
  readonly constraints: readonly Constraint[]
}

export interface ObjectEntry extends Entry {
  readonly kind: 'VIEW' | 'INDEX' | 'SEQUENCE' | 'TYPE'
  /** The options that continue a sequence which has been used. */
  readonly restart: string | null
  readonly labels: readonly string[] | null
}

export interface Catalog {
  readonly tables: readonly TableEntry[]
  readonly objects: readonly ObjectEntry[]
}

const TABLES_QUERY = `
  SELECT database_name AS database, schema_name AS schema, table_name AS name, sql,
    estimated_size AS rowCount,
    (SELECT list({'name': column_name, 'type': data_type, 'isRequired': NOT is_nullable} ORDER BY column_index)
      FROM duckdb_columns() c WHERE c.table_oid = t.table_oid) AS columns,
    (SELECT coalesce(list({
        'type': constraint_type, 'columns': constraint_column_names, 'expression': expression,
        'parent': referenced_table, 'parentColumns': referenced_column_names} ORDER BY constraint_index), [])
      FROM duckdb_constraints() k WHERE k.table_oid = t.table_oid) || (
      SELECT coalesce(list({
        'type': 'INDEX', 'columns': regexp_extract_all(expressions, '\\w+'), 'expression': NULL,
        'parent': NULL, 'parentColumns': []} ORDER BY index_name), [])
      FROM duckdb_indexes() i WHERE i.table_oid = t.table_oid AND is_unique) AS constraints
  FROM duckdb_tables() t WHERE NOT t.temporary ORDER BY 1, 2, 3`

const OBJECTS_QUERY = `
  SELECT database_name AS database, schema_name AS schema, type_name AS name, 'TYPE' AS kind, NULL AS restart, labels
  FROM duckdb_types() WHERE NOT internal
  UNION ALL SELECT database_name, schema_name, view_name, 'VIEW', NULL, NULL FROM duckdb_views() WHERE NOT internal
  UNION ALL SELECT database_name, schema_name, index_name, 'INDEX', NULL, NULL FROM duckdb_indexes()
  UNION ALL SELECT database_name, schema_name, sequence_name, 'SEQUENCE',
    CASE WHEN last_value IS NOT NULL THEN regexp_extract(sql, 'INCREMENT BY [^;]*') END, NULL
  FROM duckdb_sequences() ORDER BY 1, 2, 3, 4`

export async function readCatalog(run: RunStep): Promise<Catalog> {
  return {
    tables: await queryRows<TableEntry>(run, TABLES_QUERY),
    objects: await queryRows<ObjectEntry>(run, OBJECTS_QUERY),
  }
}

/** DuckDB keeps the case of a name that was never quoted. Generated SQL quotes names, so PostgreSQL needs it in lower case. */
export function foldUnquotedNames({ tables, objects }: Catalog, script: string): Catalog {
  const fold = (name: string): string =>
    name.replace(/[A-Z]+/g, (upper) =>
      script.includes(quoteIdentifier(name)) ? upper : upper.toLowerCase(),
    )
  const rename = <T extends { readonly name: string }>(one: T): T => ({
    ...one,
    name: fold(one.name),
  })
  return {
    objects: objects.map(rename),
    tables: tables.map((table) => ({
      ...rename(table),
      columns: table.columns.map(rename),
      constraints: table.constraints.map((one) => ({ ...one, columns: one.columns.map(fold) })),
    })),
  }
}

/** Returns a query's rows as objects, or none if it fails. */
export async function queryRows<Row>(run: RunStep, query: string): Promise<readonly Row[]> {
  // The result is hexadecimal, because sessions translate the guard's names in plain text.
  const sql = `SELECT hex(to_json(goldeneye_row)::VARCHAR) FROM (${query}) goldeneye_row`
  const outcome = await run(toStep('catalog reader', sql))
  const rows = outcome?.kind === 'rows' ? outcome.rows : []
  return rows.map(([hex]) => JSON.parse(Buffer.from(hex ?? '', 'hex').toString()) as Row)
}

/**
 * Turns the names that the guard gave to schemas and databases back into placeholders. If a file
 * changes its default schema, every name needs a qualifier.
 */
export function formatEntryName({ database, schema, name }: Entry, movesSession: boolean): string {
  const last = quoteIdentifier(name)
  const getSuffix = (own: string): string => own.slice(PRIVATE_SCHEMA.length + 1)
  if (database.startsWith(PRIVATE_SCHEMA))
    return `\${db:${getSuffix(database)}}.${quoteIdentifier(schema)}.${last}`
  if (schema !== PRIVATE_SCHEMA) return `\${schema:${getSuffix(schema)}}.${last}`
  return movesSession ? `\${schema}.${last}` : last
}
