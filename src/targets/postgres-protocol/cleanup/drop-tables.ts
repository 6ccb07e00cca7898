import { isSuccess, type Outcome } from '../../../core/outcome.js'
import { quoteIdentifier, quoteString } from '../../../sql/identifiers.js'
import { describeFailureReason } from '../pg-node.js'

/**
 * Drops the tables of a schema one by one, because DuckDB 1.5 cannot replay a DROP SCHEMA CASCADE over an altered
 * table from its write-ahead log. Returns the reason if a table may be left: the schema must then stay.
 */
export async function dropTablesOf(
  schema: string,
  query: (sql: string) => Promise<Outcome>,
): Promise<string | undefined> {
  const found = await query(
    `SELECT database_name, table_name FROM duckdb_tables() WHERE schema_name = ${quoteString(schema)}`,
  )
  // A server without DuckDB's catalog functions answers with an error.
  if (found.kind !== 'rows')
    return found.kind === 'error' ? undefined : describeFailureReason(found)
  const drop = (parts: readonly string[]) =>
    query(`DROP TABLE ${parts.map(quoteIdentifier).join('.')} CASCADE`)
  let left = found.rows.map(([database, table]) => [database ?? '', schema, table ?? ''])
  // A table that a foreign key references can only be dropped in a later round.
  for (;;) {
    const failed: string[][] = []
    let reason: string | undefined
    for (const parts of left) {
      const qualified = await drop(parts)
      // Some servers give their database a different name than its catalog does.
      const outcome = qualified.kind === 'error' ? await drop(parts.slice(1)) : qualified
      if (isSuccess(outcome)) continue
      reason = describeFailureReason(outcome)
      if (outcome.kind !== 'error') return reason
      failed.push(parts)
    }
    if (failed.length === left.length) return reason
    left = failed
  }
}
