import { statementKind } from '../sql/statement-kind.js'
import { errorWith, isError, ready } from '../wire/server/messages.js'
import { ofCommits } from './commits.js'
import { ofErrors } from './messages.js'
import { ofLost, successOf } from './proxy/answers.js'
import { ofRequests, pass } from './proxy/fault.js'
import { verbOf } from './proxy/requests.js'
import { ofStatements, rewritten } from './proxy/rewriting.js'

/** Error messages of a localized PostgreSQL server: the text is translated, but the SQLSTATE is unchanged. */
const WORDS: readonly (readonly [sqlstate: RegExp, message: string])[] = [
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
  'no-copy': ofRequests('the endpoint refuses every COPY', () => () => async (asked, talk) => {
    const refused = (sql: string) => (/^\s*copy\b/i.test(sql) ? `COPY ${NO_COPY} TO STDOUT` : sql)
    const answer = await talk.exchange(rewritten(asked.frames, refused))
    return answer.map((one) =>
      isError(one) && one.body.includes(NO_COPY)
        ? errorWith(one, { sqlstate: '0A000', message: 'COPY is not supported' })
        : one,
    )
  }),
  'no-primary-keys': ofStatements(
    'the endpoint accepts primary keys and holds none of them',
    withoutKeys,
  ),
  'errors-renamed': ofErrors(
    "the texts of all errors are in other words; SQLSTATEs stay PostgreSQL's",
    (error, sqlstate) =>
      errorWith(error, { message: WORDS.find(([state]) => state.test(sqlstate))?.[1] ?? '' }),
  ),
  'closes-at-commit': ofCommits(
    'the connection is closed during every second commit, which is done or not',
    2,
    async (asked, talk) => {
      // Commit only if the transaction had an even number of statements.
      await (talk.done.length % 2 === 0 ? pass(asked, talk) : talk.ask('ROLLBACK'))
      return talk.hangUp()
    },
  ),
  // Servers that ignore statements. These test that goldeneye leaves the user's data alone even on
  // such a server.
  'search-path-ignored': ofLost(
    'SET search_path and SET schema are acknowledged and have no effect',
    (sql) => /^\s*set\s+(?:(?:session|local|global)\s+)?(?:search_path|schema)\b/i.test(sql),
  ),
  'use-ignored': ofLost(
    'USE is acknowledged and has no effect',
    (sql) => statementKind(sql) === 'USE',
  ),
  'create-schema-ignored': ofLost(
    'CREATE SCHEMA is acknowledged and makes nothing',
    (sql) => statementKind(sql) === 'CREATE SCHEMA',
  ),
  'rollback-ignored': ofRequests(
    'ROLLBACK is acknowledged and commits',
    () => () => async (asked, talk) => {
      if (talk.status !== 'T' || verbOf(asked) !== 'ROLLBACK') return pass(asked, talk)
      await talk.ask('COMMIT')
      return [...successOf(asked, []), ready('I')]
    },
  ),
}

/** Removes a primary key, whether it is a column constraint or a table constraint. */
export function withoutKeys(sql: string): string {
  return statementKind(sql) === 'CREATE TABLE'
    ? sql.replace(
        /,\s*(?:constraint \w+ )?primary key\s*\([^()]*\)|(?: constraint \w+)? primary key\b/gi,
        '',
      )
    : sql
}
