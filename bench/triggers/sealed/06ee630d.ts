import type { Executed, Trigger } from '../trigger.js'

/** COPY FROM STDIN is recorded as an INSERT, so a load is a plain INSERT of several sent rows. */
const isLoad = ({ kind, words, rowCount, error }: Executed): boolean =>
  kind === 'INSERT' &&
  !error &&
  rowCount > 1 &&
  words.startsWith('INSERT INTO ') &&
  words.includes(' VALUES ') &&
  !/ (?:ON CONFLICT|RETURNING) /.test(words)

export default {
  source: 'https://github.com/gizmodata/gizmosql/commit/25a928a26872d24d02559db711209df735ff6b69',
  summary: 'A client loads rows in bulk into a temporary table that an earlier load has filled.',
  matches: (statement, past) =>
    statement.before?.database === 'temp' &&
    isLoad(statement) &&
    past.onTable.some((one) => one.session === statement.session && isLoad(one)),
  witness: [
    'CREATE TEMP TABLE t (v INTEGER)',
    'INSERT INTO t VALUES (1), (2)',
    'INSERT INTO t VALUES (3), (4)',
  ],
  control: [
    'CREATE TABLE t (v INTEGER)',
    'INSERT INTO t VALUES (1), (2)',
    'INSERT INTO t VALUES (3), (4)',
  ],
} satisfies Trigger
