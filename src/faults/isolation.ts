import { ready } from '../wire/server/messages.js'
import { successOf } from './proxy/answers.js'
import { ofRequests, pass } from './proxy/fault.js'
import { onlyStatement, verbOf } from './proxy/requests.js'
import { ofStatements, replacing } from './proxy/rewriting.js'
import { CHANGES_ROWS } from './shapes.js'

const READS = /^\s*select\b/i

/** Mutants that weaken the isolation of concurrent transactions. */
export const ISOLATION = {
  'serializable-as-repeatable-read': ofStatements(
    'PostgreSQL runs serializable transactions as REPEATABLE READ',
    replacing('ISOLATION LEVEL SERIALIZABLE', 'ISOLATION LEVEL REPEATABLE READ'),
  ),
  'repeatable-read-as-read-committed': ofStatements(
    'PostgreSQL runs transactions with REPEATABLE READ as READ COMMITTED',
    replacing('ISOLATION LEVEL REPEATABLE READ', 'ISOLATION LEVEL READ COMMITTED'),
  ),
  'snapshot-per-statement': ofRequests(
    'until it writes, each statement of a transaction sees what others have committed meanwhile',
    () => () => {
      let begin = 'BEGIN'
      return async (asked, talk) => {
        const verb = verbOf(asked)
        if (verb === 'BEGIN') begin = onlyStatement(asked) ?? begin
        const hasWritten = talk.done.some(({ sql }) => CHANGES_ROWS.test(sql))
        if (talk.status === 'T' && verb === undefined && !hasWritten)
          for (const sql of ['COMMIT', begin]) await talk.ask(sql)
        return pass(asked, talk)
      }
    },
  ),
  'snapshot-of-last-commit': ofRequests(
    'a transaction sees what was there when the one before it in the same connection ended',
    () => () => {
      let [begin, read] = ['BEGIN', 'SELECT 1']
      let hasBegun = false
      return async (asked, talk) => {
        const verb = verbOf(asked)
        if (hasBegun) {
          hasBegun = false
          if (verb === 'BEGIN' && onlyStatement(asked) === begin)
            return [...successOf(asked, []), ready('T')]
          await talk.ask('COMMIT')
        }
        if (verb === 'BEGIN') begin = onlyStatement(asked) ?? begin
        read = talk.done.findLast(({ sql }) => READS.test(sql))?.sql ?? read
        const answer = await pass(asked, talk)
        if (verb !== 'COMMIT' || talk.status !== 'I') return answer
        // The snapshot is taken by the first read.
        for (const sql of [begin, read]) await talk.ask(sql)
        hasBegun = true
        return answer
      }
    },
  ),
}
