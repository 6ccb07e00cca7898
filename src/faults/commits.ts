import { RACE_SQLSTATES } from '../model/error-class.js'
import type { WireMessage } from '../wire/server/frame-reader.js'
import { completed, errorWith, isError, ready, sqlstateOf, tagOf } from '../wire/server/messages.js'
import { ofErrors } from './messages.js'
import { successOf } from './proxy/answers.js'
import { type Interceptor, ofRequests, type ProxyMutant, pass } from './proxy/fault.js'
import {
  type ClientRequest,
  type ProxiedConnection,
  type RequestedStatement,
  verbOf,
} from './proxy/requests.js'
import { CHANGES_ROWS, createdTable, insertedTable, insertsWithoutKey } from './shapes.js'

/** Mutants that break DuckLake commits and races for a snapshot id. */
export const COMMITS = {
  'lost-race-answered-ok': ofRequests(
    'the COMMIT that loses a race is answered as a success',
    () => lostRaceAnsweredOk,
  ),
  'race-error-wrong-sqlstate': ofErrors(
    'the error of a lost race is an internal one by its SQLSTATE',
    (error, state) => (RACE_SQLSTATES.has(state) ? errorWith(error, { sqlstate: 'XX000' }) : error),
  ),
  'race-error-without-words': ofErrors(
    'the error of a lost race has none of the words for which a client retries',
    (error, state) =>
      RACE_SQLSTATES.has(state)
        ? errorWith(error, { message: 'write rejected by the leader' })
        : error,
  ),
  'commit-lost': ofCommits(
    'every third commit of a client is acknowledged and lost',
    3,
    rolledBack,
  ),
  'commit-rows-twice': ofRepeated(
    'a commit is applied twice where no primary key forbids it',
    insertsWithoutKey,
    (verb, answer) => verb === 'COMMIT' && answer.some((one) => tagOf(one) === 'COMMIT'),
  ),
  'failed-commit-keeps-rows': ofRepeated(
    'a COMMIT that fails keeps the rows of tables without a primary key',
    insertsWithoutKey,
    (verb, answer) => verb === 'COMMIT' && answer.some(isError),
  ),
  'failed-batch-keeps-beginning': ofRepeated(
    'ROLLBACK keeps what a batch did before its error',
    (sql) => CHANGES_ROWS.test(sql) || createdTable(sql) !== undefined,
    (verb, _, before) => verb === 'ROLLBACK' && before === 'E',
  ),
  'ddl-not-rolled-back': ofRepeated(
    'a table that a batch created is still there after ROLLBACK',
    (sql) => createdTable(sql) !== undefined,
    (verb) => verb === 'ROLLBACK',
  ),
}

/**
 * Rolls back but acknowledges the COMMIT. The COMMIT is not forwarded, because DuckDB rejects it
 * outside a transaction.
 */
async function rolledBack(
  asked: ClientRequest,
  talk: ProxiedConnection,
): Promise<readonly WireMessage[]> {
  await talk.ask('ROLLBACK')
  return [...successOf(asked, []), ready('I')]
}

/** Defines a mutant that affects one in `every` of a client's snapshot commits. */
export function ofCommits(summary: string, every: number, wrong: Interceptor): ProxyMutant {
  return ofRequests(summary, () => () => {
    let count = 0
    return (asked, talk) => {
      const writes = talk.done.some(({ sql }) => insertedTable(sql) === 'ducklake_snapshot')
      const isCommit = verbOf(asked) === 'COMMIT' && talk.status === 'T' && writes
      if (isCommit) count += 1
      return (isCommit && count % every === 0 ? wrong : pass)(asked, talk)
    }
  })
}

/**
 * Reports success instead of the error for a lost race. The rest of the transaction is neither
 * written nor committed.
 */
function lostRaceAnsweredOk(): Interceptor {
  let isPretending = false
  const pretend: Interceptor = async (asked, talk) => {
    const verb = verbOf(asked)
    if (verb === 'COMMIT' || verb === 'ROLLBACK') isPretending = false
    if (verb === 'COMMIT') return rolledBack(asked, talk)
    const { statements } = asked
    const isWrite = statements.length > 0 && statements.every(({ sql }) => CHANGES_ROWS.test(sql))
    return isWrite ? [...successOf(asked, []), ready('T')] : pass(asked, talk)
  }
  return async (asked, talk) => {
    if (isPretending) return pretend(asked, talk)
    const { status } = talk
    const answer = await pass(asked, talk)
    const at = answer.findIndex((one) => RACE_SQLSTATES.has(sqlstateOf(one)))
    if (at < 0 || status !== 'T') return answer
    if (talk.status === 'I') return [completed('COMMIT'), ready('I')]
    await talk.ask('ROLLBACK')
    await talk.ask('BEGIN ISOLATION LEVEL REPEATABLE READ')
    isPretending = true
    const said = answer.slice(0, at)
    return [...said, ...successOf(asked, said), ready('T')]
  }
}

/**
 * Defines a mutant that re-executes a transaction's matching parameterless statements, atomically,
 * after it has ended.
 */
export function ofRepeated(
  summary: string,
  isRepeated: (sql: string) => boolean,
  when: (
    verb: ReturnType<typeof verbOf>,
    answer: readonly WireMessage[],
    before: ProxiedConnection['status'],
  ) => boolean,
): ProxyMutant {
  const hasNoParameters = ({ portal }: RequestedStatement) => !portal?.parameters.length
  return ofRequests(summary, () => () => async (asked, talk) => {
    const { status, done } = talk
    const answer = await pass(asked, talk)
    const again = done.filter((one) => hasNoParameters(one) && isRepeated(one.sql))
    const isDue = talk.status === 'I' && again.length > 0 && when(verbOf(asked), answer, status)
    if (isDue)
      for (const sql of ['BEGIN', ...again.map((one) => one.sql), 'COMMIT']) await talk.ask(sql)
    return answer
  })
}
