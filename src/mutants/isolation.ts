import { buildReadyForQuery } from '../wire/server/messages.js'
import { fakeSuccess } from './proxy/fake-responses.js'
import { defineRequestMutant, pass } from './proxy/fault.js'
import { getSingleStatement, getTransactionCommand } from './proxy/requests.js'
import { createSqlReplacement, rewriteMutant } from './proxy/rewriting.js'
import { CHANGES_ROWS } from './shapes.js'

const READS = /^\s*select\b/i

/** Mutants that weaken the isolation of concurrent transactions. */
export const ISOLATION = {
  'serializable-as-repeatable-read': rewriteMutant(
    'PostgreSQL runs serializable transactions as REPEATABLE READ',
    createSqlReplacement('ISOLATION LEVEL SERIALIZABLE', 'ISOLATION LEVEL REPEATABLE READ'),
  ),
  'repeatable-read-as-read-committed': rewriteMutant(
    'PostgreSQL runs transactions with REPEATABLE READ as READ COMMITTED',
    createSqlReplacement('ISOLATION LEVEL REPEATABLE READ', 'ISOLATION LEVEL READ COMMITTED'),
  ),
  'snapshot-per-statement': defineRequestMutant(
    'until it writes, each statement of a transaction sees what others have committed meanwhile',
    () => () => {
      let begin = 'BEGIN'
      return async (request, connection) => {
        const verb = getTransactionCommand(request)
        if (verb === 'BEGIN') begin = getSingleStatement(request) ?? begin
        const hasWritten = connection.done.some(({ sql }) => CHANGES_ROWS.test(sql))
        if (connection.status === 'T' && verb === undefined && !hasWritten)
          for (const sql of ['COMMIT', begin]) await connection.ask(sql)
        return pass(request, connection)
      }
    },
  ),
  'snapshot-of-last-commit': defineRequestMutant(
    'a transaction uses a snapshot from the end of the previous transaction on its connection',
    () => () => {
      let [begin, read] = ['BEGIN', 'SELECT 1']
      let hasBegun = false
      return async (request, connection) => {
        const verb = getTransactionCommand(request)
        if (hasBegun) {
          hasBegun = false
          if (verb === 'BEGIN' && getSingleStatement(request) === begin)
            return [...fakeSuccess(request, []), buildReadyForQuery('T')]
          await connection.ask('COMMIT')
        }
        if (verb === 'BEGIN') begin = getSingleStatement(request) ?? begin
        read = connection.done.findLast(({ sql }) => READS.test(sql))?.sql ?? read
        const answer = await pass(request, connection)
        if (verb !== 'COMMIT' || connection.status !== 'I') return answer
        // The snapshot is taken by the first read.
        for (const sql of [begin, read]) await connection.ask(sql)
        hasBegun = true
        return answer
      }
    },
  ),
}
