import { ready } from '../wire/server/messages.js'
import { fakeSuccess } from './proxy/fake-responses.js'
import { pass, requestMutant } from './proxy/fault.js'
import { onlyStatement, transactionCommandOf } from './proxy/requests.js'
import { replacing, rewriteMutant } from './proxy/rewriting.js'
import { CHANGES_ROWS } from './shapes.js'

const READS = /^\s*select\b/i

/** Mutants that weaken the isolation of concurrent transactions. */
export const ISOLATION = {
  'serializable-as-repeatable-read': rewriteMutant(
    'PostgreSQL runs serializable transactions as REPEATABLE READ',
    replacing('ISOLATION LEVEL SERIALIZABLE', 'ISOLATION LEVEL REPEATABLE READ'),
  ),
  'repeatable-read-as-read-committed': rewriteMutant(
    'PostgreSQL runs transactions with REPEATABLE READ as READ COMMITTED',
    replacing('ISOLATION LEVEL REPEATABLE READ', 'ISOLATION LEVEL READ COMMITTED'),
  ),
  'snapshot-per-statement': requestMutant(
    'until it writes, each statement of a transaction sees what others have committed meanwhile',
    () => () => {
      let begin = 'BEGIN'
      return async (request, connection) => {
        const verb = transactionCommandOf(request)
        if (verb === 'BEGIN') begin = onlyStatement(request) ?? begin
        const hasWritten = connection.done.some(({ sql }) => CHANGES_ROWS.test(sql))
        if (connection.status === 'T' && verb === undefined && !hasWritten)
          for (const sql of ['COMMIT', begin]) await connection.ask(sql)
        return pass(request, connection)
      }
    },
  ),
  'snapshot-of-last-commit': requestMutant(
    'a transaction uses a snapshot from the end of the previous transaction on its connection',
    () => () => {
      let [begin, read] = ['BEGIN', 'SELECT 1']
      let hasBegun = false
      return async (request, connection) => {
        const verb = transactionCommandOf(request)
        if (hasBegun) {
          hasBegun = false
          if (verb === 'BEGIN' && onlyStatement(request) === begin)
            return [...fakeSuccess(request, []), ready('T')]
          await connection.ask('COMMIT')
        }
        if (verb === 'BEGIN') begin = onlyStatement(request) ?? begin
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
