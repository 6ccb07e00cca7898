import { UsageError } from '../../../core/errors.js'
import { type Failure, isDiskFull, type Outcome } from '../../../core/outcome.js'
import { quoteIdentifier, quoteString } from '../../../sql/identifiers.js'
import { getFirstCell } from '../../first-cell.js'

type Query = (sql: string) => Promise<Outcome>

/**
 * Throws UsageError if `--unprotected` names a different database than the one the endpoint is
 * connected to.
 */
export async function verifyUnprotectedDatabase(
  unprotected: string | undefined,
  { address, query }: { readonly address: string; readonly query: Query },
): Promise<void> {
  if (unprotected === undefined) return
  const database = getFirstCell(await query('SELECT current_database()'))
  if (database !== unprotected)
    throw new UsageError(
      `--unprotected must name the database of ${address}: expected ${database ?? '(unknown)'}, got ${unprotected}.`,
      'Check that this is the right server: statements may change or delete anything in that database.',
    )
}

/**
 * Creates a schema and a table, and checks that the table ends up in that schema: some servers
 * acknowledge statements that they ignore. Throws UsageError if a case would not get its own
 * schema. Returns the server's error if a privilege or disk space is missing.
 */
export async function verifySchemaIsolation(
  name: string,
  address: string,
  query: Query,
): Promise<Failure | undefined> {
  const { schemaError, tableError } = await verifyTablePlacement(name, address, query)
  if (!tableError || isDiskFull(tableError)) return schemaError ?? tableError
  const says = `CREATE SCHEMA succeeded, but creating a table in the schema failed: ${tableError.message}`
  throw buildNoIsolationError(address, says)
}

/** Throws UsageError if a table ends up outside the schema that its name gives. Returns the errors that prevented the test. */
export async function verifyTablePlacement(
  name: string,
  address: string,
  query: Query,
): Promise<{ readonly schemaError?: Failure; readonly tableError?: Failure }> {
  const schema = quoteIdentifier(name)
  const table = `${name}_mark`
  const made = await query(`CREATE SCHEMA ${schema}`)
  if (made.kind === 'error') return { schemaError: made }
  if (made.kind === 'unknown') return {}
  const created = await query(`CREATE TABLE ${schema}.${quoteIdentifier(table)} (a INTEGER)`)
  const found = await query(
    `SELECT table_schema FROM information_schema.tables WHERE table_name = ${quoteString(table)}`,
  )
  const tableSchemas =
    found.kind === 'rows' ? found.rows.map(([tableSchema]) => tableSchema ?? '') : []
  const elsewhere = tableSchemas.filter((tableSchema) => tableSchema !== name)
  // This is safe because the table name is unique to this check.
  for (const tableSchema of elsewhere)
    await query(`DROP TABLE ${quoteIdentifier(tableSchema)}.${quoteIdentifier(table)}`)
  await query(`DROP SCHEMA ${schema} CASCADE`)
  if (elsewhere.length > 0) {
    const put = `a table created in the schema ${name} ended up in ${elsewhere.join(', ')}`
    throw buildNoIsolationError(address, put)
  }
  const isMissing = created.kind === 'error' && (isDiskFull(created) || tableSchemas.length === 0)
  return isMissing ? { tableError: created } : {}
}

function buildNoIsolationError(address: string, what: string): UsageError {
  return new UsageError(
    `Cannot isolate cases in their own schemas on ${address}: ${what.replace(/\.$/, '')}.`,
    'Give each run its own disposable database, and pass --unprotected <database>.',
  )
}
