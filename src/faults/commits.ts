import { RACE_SQLSTATES } from '../model/error-class.js'
import type { WireMessage } from '../wire/server/frame-reader.js'
import { completed, errorWith, isError, ready, sqlstateOf, tagOf } from '../wire/server/messages.js'
import { errorMutant } from './messages.js'
import { fakeSuccess } from './proxy/fake-responses.js'
import { type Interceptor, type ProxyMutant, pass, requestMutant } from './proxy/fault.js'
import {
  type ClientRequest,
  type ProxiedConnection,
  type RequestedStatement,
  transactionCommandOf,
} from './proxy/requests.js'
import { CHANGES_ROWS, createdTable, insertedTable, insertsWithoutKey } from './shapes.js'

/** Mutants that break DuckLake commits and races for a snapshot id. */
export const COMMITS = {
  'lost-race-answered-ok': requestMutant(
    'a COMMIT that loses a race is reported as successful',
    () => lostRaceAnsweredOk,
  ),
  'race-error-wrong-sqlstate': errorMutant(
    'a commit conflict has the SQLSTATE of an internal error',
    (error, state) => (RACE_SQLSTATES.has(state) ? errorWith(error, { sqlstate: 'XX000' }) : error),
  ),
  'race-error-without-words': errorMutant(
    'a commit conflict error has none of the keywords that make a client retry',
    (error, state) =>
      RACE_SQLSTATES.has(state)
        ? errorWith(error, { message: 'write rejected by the leader' })
        : error,
  ),
  'commit-lost': commitMutant(
    'every third commit of a client is acknowledged but lost',
    3,
    rollBackAndAcknowledge,
  ),
  'commit-rows-twice': reexecutionMutant(
    'a commit is applied twice unless a primary key prevents it',
    insertsWithoutKey,
    (verb, answer) => verb === 'COMMIT' && answer.some((one) => tagOf(one) === 'COMMIT'),
  ),
  'failed-commit-keeps-rows': reexecutionMutant(
    'a COMMIT that fails keeps the rows of tables without a primary key',
    insertsWithoutKey,
    (verb, answer) => verb === 'COMMIT' && answer.some(isError),
  ),
  'failed-batch-keeps-beginning': reexecutionMutant(
    'ROLLBACK keeps what a batch did before its error',
    (sql) => CHANGES_ROWS.test(sql) || createdTable(sql) !== undefined,
    (verb, _, before) => verb === 'ROLLBACK' && before === 'E',
  ),
  'ddl-not-rolled-back': reexecutionMutant(
    'a table that a batch created is still there after ROLLBACK',
    (sql) => createdTable(sql) !== undefined,
    (verb) => verb === 'ROLLBACK',
  ),
}

/**
 * Rolls back but acknowledges the COMMIT. The COMMIT is not forwarded, because DuckDB rejects it
 * outside a transaction.
 */
async function rollBackAndAcknowledge(
  request: ClientRequest,
  connection: ProxiedConnection,
): Promise<readonly WireMessage[]> {
  await connection.ask('ROLLBACK')
  return [...fakeSuccess(request, []), ready('I')]
}

/** Defines a mutant that affects one in `every` of a client's snapshot commits. */
export function commitMutant(summary: string, every: number, wrong: Interceptor): ProxyMutant {
  return requestMutant(summary, () => () => {
    let count = 0
    return (request, connection) => {
      const writes = connection.done.some(({ sql }) => insertedTable(sql) === 'ducklake_snapshot')
      const isCommit =
        transactionCommandOf(request) === 'COMMIT' && connection.status === 'T' && writes
      if (isCommit) count += 1
      return (isCommit && count % every === 0 ? wrong : pass)(request, connection)
    }
  })
}

/**
 * Reports success instead of the error for a lost race. The rest of the transaction is neither
 * written nor committed.
 */
function lostRaceAnsweredOk(): Interceptor {
  let isPretending = false
  const pretend: Interceptor = async (request, connection) => {
    const verb = transactionCommandOf(request)
    if (verb === 'COMMIT' || verb === 'ROLLBACK') isPretending = false
    if (verb === 'COMMIT') return rollBackAndAcknowledge(request, connection)
    const { statements } = request
    const isWrite = statements.length > 0 && statements.every(({ sql }) => CHANGES_ROWS.test(sql))
    return isWrite ? [...fakeSuccess(request, []), ready('T')] : pass(request, connection)
  }
  return async (request, connection) => {
    if (isPretending) return pretend(request, connection)
    const { status } = connection
    const answer = await pass(request, connection)
    const at = answer.findIndex((one) => RACE_SQLSTATES.has(sqlstateOf(one)))
    if (at < 0 || status !== 'T') return answer
    if (connection.status === 'I') return [completed('COMMIT'), ready('I')]
    await connection.ask('ROLLBACK')
    await connection.ask('BEGIN ISOLATION LEVEL REPEATABLE READ')
    isPretending = true
    const said = answer.slice(0, at)
    return [...said, ...fakeSuccess(request, said), ready('T')]
  }
}

/**
 * Defines a mutant that re-executes a transaction's matching parameterless statements, atomically,
 * after it has ended.
 */
export function reexecutionMutant(
  summary: string,
  isRepeated: (sql: string) => boolean,
  when: (
    verb: ReturnType<typeof transactionCommandOf>,
    answer: readonly WireMessage[],
    before: ProxiedConnection['status'],
  ) => boolean,
): ProxyMutant {
  const hasNoParameters = ({ portal }: RequestedStatement) => !portal?.parameters.length
  return requestMutant(summary, () => () => async (request, connection) => {
    const { status, done } = connection
    const answer = await pass(request, connection)
    const again = done.filter((one) => hasNoParameters(one) && isRepeated(one.sql))
    const isDue =
      connection.status === 'I' &&
      again.length > 0 &&
      when(transactionCommandOf(request), answer, status)
    if (isDue)
      for (const sql of ['BEGIN', ...again.map((one) => one.sql), 'COMMIT'])
        await connection.ask(sql)
    return answer
  })
}
