import { statementKind } from '../sql/statement-kind.js'
import type { WireMessage } from '../wire/server/frame-reader.js'
import { buildCommandComplete, buildReadyForQuery, isError } from '../wire/server/messages.js'
import { defineLostStatementMutant, fakeSuccess } from './proxy/fake-responses.js'
import { defineRequestMutant, pass } from './proxy/fault.js'
import { getTransactionCommand } from './proxy/requests.js'

/** Mutants whose first symptom looks milder than their effect, or that have many symptoms. */
export const DISGUISED = {
  'batch-answered-once': defineRequestMutant(
    'a batch gets only its first response, and one that starts with BEGIN is not executed',
    () => () => async (request, connection) => {
      const [first, second] = request.statements
      if (!request.isSimple || !first || !second) return pass(request, connection)
      if (statementKind(first.sql) === 'BEGIN')
        return [buildCommandComplete('BEGIN'), buildReadyForQuery(connection.status)]
      const answer = await pass(request, connection)
      const end = answer.findIndex(({ type }) => type === 'C')
      return answer.some(isError) ? answer : [...answer.slice(0, end + 1), ...answer.slice(-1)]
    },
  ),
  'error-ends-transaction': defineRequestMutant(
    'an error ends its transaction, so later writes survive ROLLBACK',
    () => () => {
      let isEnded = false
      return async (request, connection) => {
        const verb = getTransactionCommand(request)
        if (isEnded && (verb === 'COMMIT' || verb === 'ROLLBACK')) {
          isEnded = false
          return [...fakeSuccess(request, []), buildReadyForQuery('I')]
        }
        if (connection.status === 'E' && verb !== 'COMMIT' && verb !== 'ROLLBACK') {
          await connection.ask('ROLLBACK')
          isEnded = true
        }
        return pass(request, connection)
      }
    },
  ),
  'failed-parse-repeats-write': defineRequestMutant(
    'after a failed Parse, the previous unnamed statement is executed with the new parameters',
    () => () => {
      let previous: WireMessage | undefined
      return async (request, connection) => {
        const [parse, ...rest] = request.frames
        const answer = await pass(request, connection)
        const isUnnamed = parse?.type === 'P' && parse.body[0] === 0
        if (!isUnnamed || rest.at(-1)?.type !== 'S') return answer
        if (answer[0]?.type === '1') previous = parse
        else if (previous) {
          const [, ...repeated] = await connection.exchange([previous, ...rest])
          return [...answer.slice(0, -1), ...repeated]
        }
        return answer
      }
    },
  ),
  'settings-ignored': defineLostStatementMutant(
    'SET is acknowledged but has no effect, except for the search path and the time zone',
    (sql) => statementKind(sql) === 'SET' && !/\b(?:search_path|schema|time ?zone)\b/i.test(sql),
  ),
}
