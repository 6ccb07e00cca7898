import { insertedRows } from '../sql/values-rows.js'
import { readFrontendMessage } from '../wire/server/frontend-message.js'
import { isError, ready } from '../wire/server/messages.js'
import { ofRepeated } from './commits.js'
import { successOf } from './proxy/answers.js'
import { ofRequests, pass } from './proxy/fault.js'
import { onlyStatement, verbOf } from './proxy/requests.js'
import { ofPlaces } from './sessions.js'

export const TRANSACTIONS = {
  'half-applied-statement': ofRequests(
    'an INSERT that fails leaves the rows before the failing one',
    () => () => async (asked, talk) => {
      const { status } = talk
      const answer = await pass(asked, talk)
      if (status !== 'I' || !answer.some(isError)) return answer
      for (const sql of singleRows(onlyStatement(asked) ?? ''))
        if ((await talk.ask(sql)).some(isError)) break
      return answer
    },
  ),
  'commented-begin-ignored': ofRequests(
    'a BEGIN behind a comment is acknowledged and does nothing',
    () => () => async (asked, talk) => {
      const message = asked.frames[0] && readFrontendMessage(asked.frames[0])
      const isCommented = message && 'sql' in message && /^\s*(?:--|\/\*)/.test(message.sql)
      if (!isCommented || verbOf(asked) !== 'BEGIN') return pass(asked, talk)
      return [...successOf(asked, []), ready(talk.status)]
    },
  ),
  'aborted-commit-keeps': ofRepeated(
    'COMMIT of an aborted transaction keeps its rows',
    () => true,
    (verb, _, before) => verb === 'COMMIT' && before === 'E',
  ),
}

const TEMPORARY = /^\s*create\s+temp(?:orary)?\s+table\b/i

/** Mutants that leak per-session state: the default database and temporary tables. */
export const ATTACHED = {
  'alias-leaks': ofPlaces(
    "USE in one session now and then changes another session's default catalog",
    (count) => count % 2 === 0,
    /^\s*use\b/i,
  ),
  'temporary-tables-stay': ofRequests(
    'a new session finds the temporary tables of an earlier one',
    () => {
      const left = new Set<string>()
      return () => {
        let made = [...left]
        return async (asked, talk) => {
          for (const sql of made) await talk.ask(sql)
          made = []
          for (const { sql } of asked.statements) if (TEMPORARY.test(sql)) left.add(sql)
          return pass(asked, talk)
        }
      }
    },
  ),
}

/** Splits an INSERT ... VALUES into one INSERT per row. Returns an empty list for other statements. */
function singleRows(sql: string): readonly string[] {
  const rows = insertedRows(sql)
  const [first, last] = [rows[0], rows.at(-1)]
  if (!first || !last) return []
  return rows.map(
    ({ start, end }) => sql.slice(0, first.start) + sql.slice(start, end) + sql.slice(last.end),
  )
}
