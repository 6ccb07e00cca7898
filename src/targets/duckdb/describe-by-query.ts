import type { DuckDBConnection } from '@duckdb/node-api'
import { changesSchema, mayChangeRows } from '../../sql/statement-classes.js'
import { statementKind, writesInCte } from '../../sql/statement-kind.js'
import { prepareDisposable } from './prepare.js'
import type { ResultColumn } from './result-columns.js'

/** The error for a statement that DESCRIBE does not support. */
const NO_QUERY = /^Parser Error/

/**
 * Gets the result columns with DESCRIBE, for DuckDB before 1.4. Read-only statements that cannot be
 * described, such as SHOW, are executed.
 */
export async function describeByQuery(
  connection: DuckDBConnection,
  sql: string,
): Promise<readonly ResultColumn[]> {
  try {
    const rows = await runWithNullParameters(connection, `DESCRIBE ${sql}`)
    return rows.getRows().map(([name, type]) => ({ name: String(name), type: String(type) }))
  } catch (error) {
    const kind = statementKind(sql)
    const isWrite = mayChangeRows(kind) || changesSchema(kind) || writesInCte(sql)
    if (isWrite || !NO_QUERY.test((error as Error).message)) throw error
    const result = await runWithNullParameters(connection, sql)
    return result.columnNames().map((name, index) => ({
      name,
      type: String(result.columnType(index)),
    }))
  }
}

async function runWithNullParameters(connection: DuckDBConnection, sql: string) {
  using prepared = await prepareDisposable(connection, sql)
  for (let at = 1; at <= prepared.parameterCount; at += 1) prepared.bindNull(at)
  return await prepared.runAndReadAll()
}
