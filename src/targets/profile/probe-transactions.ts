import { type Failure, isTimeout } from '../../core/outcome.js'
import type { Profile } from '../../core/profile.js'
import { getFirstCell } from '../first-cell.js'
import type { Ask } from './probe-connection.js'

/** The errors that these questions provoke. A server may give them any SQLSTATE. */
function isProvoked({ errorClass, message }: Failure): boolean {
  return (
    ['constraint', 'transaction'].includes(errorClass) ||
    /duplicate|unique|conflict|transaction/i.test(message)
  )
}

const PROVOKED = { expects: isProvoked }

/**
 * Whether a compile error in a transaction leaves it alive, as DuckDB does, or fails it, as PostgreSQL does.
 * The next statement decides, because the status byte may be the server's bug.
 */
export async function probeStatusAfterError(ask: Ask): Promise<Profile['statusAfterError']> {
  const column = 'goldeneye_no_such_column'
  await ask('BEGIN')
  await ask(`SELECT ${column}`, {
    expects: ({ errorClass, message }) =>
      ['binder', 'catalog'].includes(errorClass) || message.includes(column),
  })
  // A server may answer SELECT 1 without its engine.
  const { last } = await ask('SELECT 1 + 1 AS n', PROVOKED)
  await ask('ROLLBACK', PROVOKED)
  return last?.kind === 'error' ? 'postgres' : 'duckdb'
}

/**
 * Detects whether the first statement of a simple query is kept when the second fails. Undefined if
 * inconclusive.
 */
export async function probeBatchSemantics(
  ask: Ask,
  table: string,
  key: number,
): Promise<Profile['batches']> {
  const insert = `INSERT INTO ${table} VALUES (${key})`
  // DuckDB's error for a server that prepares the whole text is left to the cases.
  const expects = (error: Failure) => isProvoked(error) || error.errorClass === 'invalid-input'
  await ask(`${insert}; ${insert}`, { expects })
  const count = getFirstCell((await ask(`SELECT count(*) FROM ${table} WHERE a = ${key}`)).last)
  return count === '1' ? 'each' : count === '0' ? 'transaction' : undefined
}

/** If `SELECT 1` has not returned after this time, it is blocked by the other session. */
const READ_TIMEOUT_MS = 10_000

/** Returns false if an open transaction blocks all other sessions, as with a pool of one connection. */
export async function allowsConcurrentSessions(ask: Ask): Promise<boolean> {
  const beside = { isBeside: true, timeoutMs: READ_TIMEOUT_MS }
  // Connect the second session before the transaction begins, because its setup would block, too.
  await ask('SELECT 1', beside)
  await ask('BEGIN')
  await ask('SELECT 1')
  const { outcomes } = await ask('SELECT 1', beside)
  await ask('ROLLBACK')
  return !outcomes.some(isTimeout)
}

/** If the second writer of a key has not returned after this time, it is blocked by the first. */
const WRITE_TIMEOUT_MS = 1500

/** Whether writing the same key as an open transaction succeeds or fails immediately instead of blocking. */
export async function writesOptimistically(ask: Ask, table: string, key: number): Promise<boolean> {
  const insert = `INSERT INTO ${table} VALUES (${key})`
  await ask('BEGIN')
  await ask(insert)
  // The second connection may have a database of its own.
  const expects = (error: Failure) =>
    isProvoked(error) || /not exist|not found/i.test(error.message)
  const second = await ask(insert, { expects, isBeside: true, timeoutMs: WRITE_TIMEOUT_MS })
  await ask('ROLLBACK', PROVOKED)
  return second.outcomes.every(({ kind }) => kind !== 'unknown')
}
