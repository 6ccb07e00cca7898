import type { EngineSession } from '../../../src/lab/engine.js'
import { listIdentifiers, quoteIdentifier, quoteString } from '../../../src/sql/identifiers.js'
import { tryQuery } from '../tables.js'

export interface Table {
  /** Differs from that of an earlier table with the same name. */
  readonly oid: string
  /** The quoted database and schema. */
  readonly schema: string
  /** Quoted and fully qualified. */
  readonly path: string
  readonly columnCount: number
  readonly hasKey: boolean
}

/** Lists the tables that meet a condition on `duckdb_tables()`, in the order of name resolution. */
export async function listTables(session: EngineSession, condition: string): Promise<Table[]> {
  const rows = await tryQuery(
    session,
    `SELECT table_oid, database_name, schema_name, table_name, column_count, has_primary_key
     FROM duckdb_tables() WHERE ${condition}
     ORDER BY temporary DESC, database_name = current_database() DESC,
       schema_name = current_schema() DESC`,
  )
  return (rows ?? []).map(([oid = '', database = '', schemaName = '', name = '', count, key]) => {
    const schema = [database, schemaName].map(quoteIdentifier).join('.')
    const path = `${schema}.${quoteIdentifier(name)}`
    return { oid, schema, path, columnCount: Number(count), hasKey: key === 'true' }
  })
}

/** Returns the table that a name, as written in a statement, stands for in this session. */
export async function resolveTable(
  session: EngineSession,
  name: string,
): Promise<Table | undefined> {
  const [table, qualifier, database] = listIdentifiers(name).map(quoteString).toReversed()
  if (!table) return undefined
  const scope = buildScope(qualifier, database)
  return (await listTables(session, `lower(table_name) = ${table} AND (${scope})`))[0]
}

function buildScope(qualifier: string | undefined, database: string | undefined): string {
  if (!qualifier) return 'temporary OR in_search_path(database_name, schema_name)'
  const inSchema = `lower(schema_name) = ${qualifier}`
  if (database) return `${inSchema} AND lower(database_name) = ${database}`
  return `${inSchema} AND (temporary OR database_name = current_database())
    OR lower(database_name) = ${qualifier} AND schema_name IN ('main', current_schema())`
}
