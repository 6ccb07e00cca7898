import { RACE_SQLSTATES } from '../core/error-class.js'
import type { WireMessage } from '../wire/server/frame-reader.js'
import {
  buildCommandComplete,
  buildReadyForQuery,
  isError,
  readCommandTag,
  rewriteErrorResponse,
  sqlstateOf,
} from '../wire/server/messages.js'
import { defineErrorMutant } from './messages.js'
import { fakeSuccess } from './proxy/fake-responses.js'
import { defineRequestMutant, type Interceptor, type ProxyMutant, pass } from './proxy/fault.js'
import {
  type ClientRequest,
  getTransactionCommand,
  type ProxiedConnection,
  type RequestedStatement,
} from './proxy/requests.js'
import {
  CHANGES_ROWS,
  findCreatedTable,
  findInsertedTable,
  isInsertIntoKeylessTable,
} from './shapes.js'

/** Mutants that break DuckLake commits and races for a snapshot id. */
export const COMMITS = {
  'lost-race-answered-ok': defineRequestMutant(
    'a COMMIT that loses a race is reported as successful',
    () => fakeSuccessOnLostRace,
  ),
  'race-error-wrong-sqlstate': defineErrorMutant(
    'a commit conflict has the SQLSTATE of an internal error',
    (error, state) =>
      RACE_SQLSTATES.has(state) ? rewriteErrorResponse(error, { sqlstate: 'XX000' }) : error,
  ),
  'race-error-without-words': defineErrorMutant(
    'a commit conflict error has none of the keywords that make a client retry',
    (error, state) =>
      RACE_SQLSTATES.has(state)
        ? rewriteErrorResponse(error, { message: 'write rejected by the leader' })
        : error,
  ),
  'commit-lost': commitMutant(
    'every third commit of a client is acknowledged but lost',
    3,
    rollBackAndAcknowledge,
  ),
  'commit-rows-twice': defineReexecutionMutant(
    'a commit is applied twice unless a primary key prevents it',
    isInsertIntoKeylessTable,
    (verb, answer) => verb === 'COMMIT' && answer.some((one) => readCommandTag(one) === 'COMMIT'),
  ),
  'failed-commit-keeps-rows': defineReexecutionMutant(
    'a COMMIT that fails keeps the rows of tables without a primary key',
    isInsertIntoKeylessTable,
    (verb, answer) => verb === 'COMMIT' && answer.some(isError),
  ),
  'failed-batch-keeps-beginning': defineReexecutionMutant(
    'ROLLBACK keeps what a batch did before its error',
    (sql) => CHANGES_ROWS.test(sql) || findCreatedTable(sql) !== undefined,
    (verb, _, before) => verb === 'ROLLBACK' && before === 'E',
  ),
  'ddl-not-rolled-back': defineReexecutionMutant(
    'a table that a batch created is still there after ROLLBACK',
    (sql) => findCreatedTable(sql) !== undefined,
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
  return [...fakeSuccess(request, []), buildReadyForQuery('I')]
}

/** Defines a mutant that affects one in `every` of a client's snapshot commits. */
export function commitMutant(summary: string, every: number, wrong: Interceptor): ProxyMutant {
  return defineRequestMutant(summary, () => () => {
    let count = 0
    return (request, connection) => {
      const writes = connection.done.some(
        ({ sql }) => findInsertedTable(sql) === 'ducklake_snapshot',
      )
      const isCommit =
        getTransactionCommand(request) === 'COMMIT' && connection.status === 'T' && writes
      if (isCommit) count += 1
      return (isCommit && count % every === 0 ? wrong : pass)(request, connection)
    }
  })
}

/**
 * Reports success instead of the error for a lost race. The rest of the transaction is neither
 * written nor committed.
 */
function fakeSuccessOnLostRace(): Interceptor {
  let isPretending = false
  const pretend: Interceptor = async (request, connection) => {
    const verb = getTransactionCommand(request)
    if (verb === 'COMMIT' || verb === 'ROLLBACK') isPretending = false
    if (verb === 'COMMIT') return rollBackAndAcknowledge(request, connection)
    const { statements } = request
    const isWrite = statements.length > 0 && statements.every(({ sql }) => CHANGES_ROWS.test(sql))
    return isWrite
      ? [...fakeSuccess(request, []), buildReadyForQuery('T')]
      : pass(request, connection)
  }
  return async (request, connection) => {
    if (isPretending) return pretend(request, connection)
    const { status } = connection
    const answer = await pass(request, connection)
    const at = answer.findIndex((one) => RACE_SQLSTATES.has(sqlstateOf(one)))
    if (at < 0 || status !== 'T') return answer
    if (connection.status === 'I') return [buildCommandComplete('COMMIT'), buildReadyForQuery('I')]
    await connection.ask('ROLLBACK')
    await connection.ask('BEGIN ISOLATION LEVEL REPEATABLE READ')
    isPretending = true
    const earlier = answer.slice(0, at)
    return [...earlier, ...fakeSuccess(request, earlier), buildReadyForQuery('T')]
  }
}

/**
 * Defines a mutant that re-executes a transaction's matching parameterless statements, atomically,
 * after it has ended.
 */
export function defineReexecutionMutant(
  summary: string,
  isRepeated: (sql: string) => boolean,
  when: (
    verb: ReturnType<typeof getTransactionCommand>,
    answer: readonly WireMessage[],
    before: ProxiedConnection['status'],
  ) => boolean,
): ProxyMutant {
  const hasNoParameters = ({ portal }: RequestedStatement) => !portal?.parameters.length
  return defineRequestMutant(summary, () => () => async (request, connection) => {
    const { status, done } = connection
    const answer = await pass(request, connection)
    const again = done.filter((one) => hasNoParameters(one) && isRepeated(one.sql))
    const isDue =
      connection.status === 'I' &&
      again.length > 0 &&
      when(getTransactionCommand(request), answer, status)
    if (isDue)
      for (const sql of ['BEGIN', ...again.map((one) => one.sql), 'COMMIT'])
        await connection.ask(sql)
    return answer
  })
}
