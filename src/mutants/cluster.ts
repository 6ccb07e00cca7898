import { findInsertRowRanges } from '../sql/values-rows.js'
import { readFrontendMessage } from '../wire/server/frontend-message.js'
import { buildReadyForQuery, isError } from '../wire/server/messages.js'
import { defineReexecutionMutant } from './commits.js'
import { fakeSuccess } from './proxy/fake-responses.js'
import { defineRequestMutant, pass } from './proxy/fault.js'
import { getSingleStatement, getTransactionCommand } from './proxy/requests.js'
import { searchPathLeakMutant } from './sessions.js'

export const TRANSACTIONS = {
  'half-applied-statement': defineRequestMutant(
    'an INSERT that fails leaves the rows before the failing one',
    () => () => async (request, connection) => {
      const { status } = connection
      const answer = await pass(request, connection)
      if (status !== 'I' || !answer.some(isError)) return answer
      for (const sql of splitInsert(getSingleStatement(request) ?? ''))
        if ((await connection.ask(sql)).some(isError)) break
      return answer
    },
  ),
  'commented-begin-ignored': defineRequestMutant(
    'a BEGIN after a comment is acknowledged but ignored',
    () => () => async (request, connection) => {
      const message = request.frames[0] && readFrontendMessage(request.frames[0])
      const isCommented = message && 'sql' in message && /^\s*(?:--|\/\*)/.test(message.sql)
      if (!isCommented || getTransactionCommand(request) !== 'BEGIN')
        return pass(request, connection)
      return [...fakeSuccess(request, []), buildReadyForQuery(connection.status)]
    },
  ),
  'aborted-commit-keeps': defineReexecutionMutant(
    'COMMIT of an aborted transaction keeps its rows',
    () => true,
    (verb, _, before) => verb === 'COMMIT' && before === 'E',
  ),
}

const TEMPORARY = /^\s*create\s+temp(?:orary)?\s+table\b/i

/** Mutants that leak per-session state: the default database and temporary tables. */
export const ATTACHED = {
  'alias-leaks': searchPathLeakMutant(
    "USE in one session occasionally changes another session's default catalog",
    (count) => count % 2 === 0,
    /^\s*use\b/i,
  ),
  'temporary-tables-stay': defineRequestMutant(
    'a new session finds the temporary tables of an earlier one',
    () => {
      const left = new Set<string>()
      return () => {
        let made = [...left]
        return async (request, connection) => {
          for (const sql of made) await connection.ask(sql)
          made = []
          for (const { sql } of request.statements) if (TEMPORARY.test(sql)) left.add(sql)
          return pass(request, connection)
        }
      }
    },
  ),
}

/** Splits an INSERT ... VALUES into one INSERT per row. Returns an empty list for other statements. */
function splitInsert(sql: string): readonly string[] {
  const rows = findInsertRowRanges(sql)
  const [first, last] = [rows[0], rows.at(-1)]
  if (!first || !last) return []
  return rows.map(
    ({ start, end }) => sql.slice(0, first.start) + sql.slice(start, end) + sql.slice(last.end),
  )
}
