import {
  type Client,
  type Comparison,
  type Note,
  type Reply,
  type Row,
  type Statement,
  statement,
} from '../../src/building-blocks.js'
import {
  type ClientRoutine,
  isDone,
  waitMilliseconds,
} from '../attach-storm/at-once/client-routines.js'
import type { ClientQuery } from '../ducklake-metadata/read.js'

const SCHEMA = '"${schema:lake}"'

export function substituteLakeSchema(sql: string): string {
  return sql.replaceAll('{M}', SCHEMA)
}

export function* sendLakeStatement(
  sql: string,
  more: Partial<Statement> = {},
): ClientRoutine<Reply> {
  const { postgres } = more
  const words = postgres === undefined ? {} : { postgres: substituteLakeSchema(postgres) }
  return yield {
    kind: 'send',
    statement: {
      ...statement(substituteLakeSchema(sql), more),
      ...words,
      sql: substituteLakeSchema(sql),
    },
  }
}

/** Sends a query and returns its rows. Any other outcome throws, which ends the attempt. */
export function* queryLakeRows(
  { sql, compare, params = [] }: ClientQuery,
  columns?: Columns,
): ClientRoutine<ResultRows> {
  const delivery = params.length > 0 ? 'extended' : 'simple'
  const comparison = compare && columns ? { ...compare, columns } : compare
  const reply = yield* sendLakeStatement(sql, { compare: comparison, params, delivery })
  const last = reply.outcomes.at(-1)
  if (last?.kind !== 'rows') throw new Failed(reply)
  return last.rows
}

type Columns = NonNullable<Comparison['columns']>
export type ResultRows = readonly Row[]

/** Begins a transaction that reads one snapshot. PostgreSQL needs an isolation level for that, which the client sets, too. */
export function beginSnapshotTransaction(): ClientRoutine<void> {
  return sendLakeOrThrow('BEGIN TRANSACTION', {
    postgres: 'BEGIN TRANSACTION ISOLATION LEVEL REPEATABLE READ',
  })
}

export function* sendLakeOrThrow(sql: string, more: Partial<Statement> = {}): ClientRoutine<void> {
  const reply = yield* sendLakeStatement(sql, more)
  if (!isDone(reply)) throw new Failed(reply)
}

export function* emitNote(clientNote: Note): ClientRoutine<void> {
  yield { kind: 'note', note: clientNote }
}

export function emitFactNote(what: string, because: string): ClientRoutine<void> {
  return emitNote({ kind: 'fact', what, because })
}

export function* reopenConnection(): ClientRoutine<void> {
  yield { kind: 'reopen' }
}

/**
 * Aborts an attempt from any depth. The code that began the attempt catches it, so it never escapes
 * the client.
 */
export class Failed extends Error {
  override readonly name = 'Failed'
  constructor(readonly reply: Reply) {
    super(getFailureMessage(reply))
  }
}

/** Runs reads as a read-only attempt. A failure's reason is reported only on the last try. */
export function* runReadAttempt(
  reading: ClientRoutine<unknown>,
  isLast = true,
): ClientRoutine<void> {
  yield* emitNote({ kind: 'begin', attempt: 0 })
  try {
    yield* reading
    yield* emitNote({ kind: 'end', as: 'committed' })
  } catch (error) {
    if (!(error instanceof Failed)) throw error
    yield* emitNote({ kind: 'end', as: 'failed' })
    if (isLast) yield* emitFactNote('reader-failed', getFailureMessage(error.reply))
    const { status } = error.reply
    if (status !== 'I' && (yield* sendLakeStatement('ROLLBACK')).status !== 'I')
      yield* reopenConnection()
  }
}

export function getFailureMessage({ outcomes }: Reply): string {
  const last = outcomes.at(-1)
  switch (last?.kind) {
    case 'error':
      return last.message
    case 'unknown':
      return last.detail
    case 'violation':
      return last.what
    default:
      return 'no response'
  }
}

export function readFirstRowInteger(rows: ResultRows, column: number): number | undefined {
  const cell = rows[0]?.[column]
  if (cell === null || cell === undefined || !/^\d+$/.test(cell)) return undefined
  return Number(cell)
}

export type { Client }
export { type ClientRoutine, isDone, waitMilliseconds }
