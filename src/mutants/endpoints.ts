import { statementKind } from '../sql/statement-kind.js'
import { buildReadyForQuery, isError, rewriteErrorResponse } from '../wire/server/messages.js'
import { commitMutant } from './commits.js'
import { defineErrorMutant } from './messages.js'
import { defineLostStatementMutant, fakeSuccess } from './proxy/fake-responses.js'
import { defineRequestMutant, pass } from './proxy/fault.js'
import { getTransactionCommand } from './proxy/requests.js'
import { rewriteMessages, rewriteMutant } from './proxy/rewriting.js'

/** Error messages of a localized PostgreSQL server: the text is translated, but the SQLSTATE is unchanged. */
const LOCALIZED_MESSAGES: readonly (readonly [sqlstate: RegExp, message: string])[] = [
  [/^23505$/, 'doppelter Schlüsselwert verletzt Eindeutigkeits-Bedingung'],
  [/^40/, 'konnte den Zugriff nicht serialisieren'],
  [/^25P02$/, 'die aktuelle Transaktion wurde abgebrochen'],
  [/^42/, 'Fehler in der Anweisung'],
  [/^/, 'die Anweisung ist fehlgeschlagen'],
]

/** A nonexistent table. An error that mentions it comes from a COPY that this mutant rejected. */
const NO_COPY = 'goldeneye_copy_is_refused'

/**
 * Mutants that change how a whole endpoint behaves. A DuckLake client either copes with such an
 * endpoint or cannot use it.
 */
export const ENDPOINTS = {
  'no-copy': defineRequestMutant(
    'the server rejects every COPY',
    () => () => async (request, connection) => {
      const refused = (sql: string) => (/^\s*copy\b/i.test(sql) ? `COPY ${NO_COPY} TO STDOUT` : sql)
      const answer = await connection.exchange(rewriteMessages(request.frames, refused))
      return answer.map((one) =>
        isError(one) && one.body.includes(NO_COPY)
          ? rewriteErrorResponse(one, { sqlstate: '0A000', message: 'COPY is not supported' })
          : one,
      )
    },
  ),
  'no-primary-keys': rewriteMutant('primary keys are accepted but not enforced', stripPrimaryKeys),
  'errors-renamed': defineErrorMutant(
    "all error messages are translated, but keep PostgreSQL's SQLSTATEs",
    (error, sqlstate) =>
      rewriteErrorResponse(error, {
        message: LOCALIZED_MESSAGES.find(([state]) => state.test(sqlstate))?.[1] ?? '',
      }),
  ),
  'closes-at-commit': commitMutant(
    'the connection is closed during every second commit, which may or may not be applied',
    2,
    async (request, connection) => {
      // Commit only if the transaction had an even number of statements.
      await (connection.done.length % 2 === 0
        ? pass(request, connection)
        : connection.ask('ROLLBACK'))
      return connection.hangUp()
    },
  ),
  // Servers that ignore statements. These test that goldeneye leaves the user's data alone even on
  // such a server.
  'search-path-ignored': defineLostStatementMutant(
    'SET search_path and SET schema are acknowledged but have no effect',
    (sql) => /^\s*set\s+(?:(?:session|local|global)\s+)?(?:search_path|schema)\b/i.test(sql),
  ),
  'use-ignored': defineLostStatementMutant(
    'USE is acknowledged but has no effect',
    (sql) => statementKind(sql) === 'USE',
  ),
  'create-schema-ignored': defineLostStatementMutant(
    'CREATE SCHEMA is acknowledged but creates nothing',
    (sql) => statementKind(sql) === 'CREATE SCHEMA',
  ),
  'rollback-ignored': defineRequestMutant(
    'ROLLBACK is acknowledged but commits',
    () => () => async (request, connection) => {
      if (connection.status !== 'T' || getTransactionCommand(request) !== 'ROLLBACK')
        return pass(request, connection)
      await connection.ask('COMMIT')
      return [...fakeSuccess(request, []), buildReadyForQuery('I')]
    },
  ),
}

/** Removes a primary key, whether it is a column constraint or a table constraint. */
export function stripPrimaryKeys(sql: string): string {
  return statementKind(sql) === 'CREATE TABLE'
    ? sql.replace(
        /,\s*(?:constraint \S+ )?primary key\s*\([^()]*\)|(?: constraint \S+)? primary key\b/gi,
        '',
      )
    : sql
}
