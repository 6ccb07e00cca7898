import {
  type CopyFromStdin,
  CopyOptionError,
  parseCopyFromStdin,
} from '../../sql/copy-from-stdin.js'
import { CopyDataError } from '../../targets/duckdb/copy-in/copy-data-error.js'
import { insertStatement, resolveCopyColumns } from '../../targets/duckdb/copy-in/copy-target.js'
import { readRowsOrAbortTransaction } from '../../targets/duckdb/copy-in/read-rows.js'
import { readFrontendMessage } from '../../wire/server/frontend-message.js'
import { copyResponse } from '../../wire/server/messages.js'
import { ProtocolError } from '../../wire/server/protocol-error.js'
import { EngineError } from '../engine.js'
import type { Connection, ServedClient } from './connection.js'
import { refuseIfAborted } from './dialect.js'

/**
 * Parses a COPY FROM STDIN, or returns undefined for other statements. Throws ProtocolError for
 * invalid or unsupported options.
 */
export function parseCopyIn(sql: string): CopyFromStdin | undefined {
  try {
    return parseCopyFromStdin(sql)
  } catch (error) {
    if (!(error instanceof CopyOptionError)) throw error
    throw new ProtocolError(error.message, error.sqlstate, false)
  }
}

/** Requests rows from the client, inserts them atomically, and completes the command. */
export async function copyIn(
  copy: CopyFromStdin,
  { connection, session }: ServedClient,
): Promise<void> {
  refuseIfAborted(session) // With no rows, DuckDB would get no statement to reject.
  const columns = await resolveCopyColumns(
    copy,
    async (sql) => (await session.describe(sql, [])).columns ?? [],
  )
  connection.send(copyResponse('G', columns.length, copy.format === 'binary' ? 1 : 0))
  const execute = (text: string) => session.execute(text, [])
  const data = await copyMessages(connection).then(Buffer.concat, async (error: unknown) => {
    // As in PostgreSQL, a COPY that the client abandons aborts an open transaction.
    await execute("SELECT error('abandoned')").catch(() => undefined)
    throw error
  })
  const rows = await readRowsOrAbortTransaction(data, { copy, columns }, execute).catch(
    (error: unknown) => {
      throw error instanceof CopyDataError
        ? new EngineError(error.message, 'conversion', '22P04')
        : error
    },
  )
  const parameter = { type: 'VARCHAR', text: JSON.stringify(rows) }
  await session.execute(insertStatement({ copy, columns }, '$1'), [parameter])
  connection.complete('COPY', rows.length)
}

/** Collects the payloads of CopyData messages until CopyDone. */
async function copyMessages(connection: Connection): Promise<readonly Buffer[]> {
  const pieces: Buffer[] = []
  for (;;) {
    const frame = await connection.messageFrame()
    const message = frame && readFrontendMessage(frame)
    if (message?.kind === 'copy-data') pieces.push(Buffer.from(message.bytes))
    else if (message?.kind === 'copy-done') return pieces
    else if (message?.kind !== 'flush' && message?.kind !== 'sync') {
      const reason = message?.kind === 'copy-fail' ? message.reason : 'unexpected message'
      throw new ProtocolError(`COPY from stdin failed: ${reason}`, '57014', false)
    }
  }
}
