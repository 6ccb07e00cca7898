import { statementKind } from '../sql/statement-kind.js'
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
  'settings-ignored': defineLostStatementMutant(
    'SET is acknowledged but has no effect, except for the search path and the time zone',
    (sql) => statementKind(sql) === 'SET' && !/\b(?:search_path|schema|time ?zone)\b/i.test(sql),
  ),
}
