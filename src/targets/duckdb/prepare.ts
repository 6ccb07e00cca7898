import {
  type DuckDBConnection,
  type DuckDBPreparedStatement,
  StatementType,
} from '@duckdb/node-api'

/**
 * Prepares one statement, which the caller must destroy to free its memory. Returns undefined for
 * an ALTER or PIVOT that DuckDB expands into a transaction. For a PIVOT query, this executes the
 * statement that creates its type.
 */
export async function prepareStatement(
  connection: DuckDBConnection,
  sql: string,
): Promise<DuckDBPreparedStatement | undefined> {
  const statements = await connection.extractStatements(sql).catch(async (error: unknown) => {
    // In DuckDB 2.0, a syntax error aborts the transaction when a text is prepared, but not when it is split.
    await connection.prepare(sql).catch(() => undefined)
    throw error
  })
  let prepared = await statements.prepare(0)
  if (statements.count > 1 && OPENS.has(prepared.statementType)) {
    prepared.destroySync()
    return undefined
  }
  for (let index = 1; index < statements.count; index += 1) {
    try {
      await prepared.run()
    } finally {
      prepared.destroySync()
    }
    prepared = await statements.prepare(index)
  }
  return prepared
}

/** DuckDB's error message for a statement that has parameters and cannot be prepared. */
export const NOT_PREPARED = 'Invalid Input Error: Cannot prepare multiple statements at once!'

/** How an expanded statement begins: with BEGIN, or with SET if a transaction is already open. */
const OPENS = new Set([StatementType.TRANSACTION, StatementType.SET])

/** Prepares a statement for `using`. node-api keeps it in memory until it is destroyed. */
export async function prepareDisposable(connection: DuckDBConnection, sql: string) {
  const prepared = await connection.prepare(sql)
  return Object.assign(prepared, { [Symbol.dispose]: () => prepared.destroySync() })
}
