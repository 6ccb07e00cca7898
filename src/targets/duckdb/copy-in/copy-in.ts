import type { DuckDBConnection } from '@duckdb/node-api'
import type { Outcome } from '../../../core/outcome.js'
import type { Statement } from '../../../core/statement.js'
import { copyBytes } from '../../../sql/copy-data.js'
import {
  type CopyFromStdin,
  CopyOptionError,
  parseCopyFromStdin,
} from '../../../sql/copy-from-stdin.js'
import { describeByQuery } from '../describe-by-query.js'
import { hasFunction } from '../library-functions.js'
import { prepareDisposable } from '../prepare.js'
import { readResultColumns } from '../result-columns.js'
import { insertStatement, resolveCopyColumns } from './copy-target.js'
import { readRowsOrAbortTransaction } from './read-rows.js'

/** Emulates `COPY ... FROM STDIN`, which embedded DuckDB lacks, with a single atomic INSERT. */
export async function copyIn(
  connection: DuckDBConnection,
  sql: string,
  { copyData, wire }: Pick<Statement, 'copyData' | 'wire'>,
): Promise<Outcome> {
  const copy = parseCopyOptionsOrError(sql)
  if ('kind' in copy) return copy
  const columns = await resolveCopyColumns(copy, (sql) => describeResultColumns(connection, sql))
  const execute = (text: string) => connection.run(text)
  if (wire?.abandon) {
    // Like any error in an execution, this aborts an open transaction.
    await execute("SELECT error('abandoned')").catch(() => undefined)
    throw new Error('INTERRUPT Error: the client abandoned the COPY')
  }
  const rows = await readRowsOrAbortTransaction(copyBytes(copyData), { copy, columns }, execute)
  using prepared = await prepareDisposable(connection, insertStatement({ copy, columns }, '$1'))
  prepared.bindVarchar(1, JSON.stringify(rows))
  await prepared.run()
  return { kind: 'done', affected: rows.length, tag: 'COPY' }
}

/**
 * Parses the COPY options. An unsupported option gives a `not-sent` error, as if the guard had
 * rejected the statement.
 */
function parseCopyOptionsOrError(sql: string): CopyFromStdin | Extract<Outcome, { kind: 'error' }> {
  try {
    return parseCopyFromStdin(sql) as CopyFromStdin
  } catch (error) {
    if (!(error instanceof CopyOptionError)) throw error
    const { message, sqlstate } = error
    if (sqlstate === '0A000') return { kind: 'error', errorClass: 'not-sent', message }
    throw new Error(`${sqlstate === '42601' ? 'Parser' : 'Conversion'} Error: ${message}`)
  }
}

async function describeResultColumns(connection: DuckDBConnection, sql: string) {
  if (!hasFunction('duckdb_prepared_statement_column_count'))
    return describeByQuery(connection, sql)
  using prepared = await prepareDisposable(connection, sql)
  return readResultColumns(prepared)
}
