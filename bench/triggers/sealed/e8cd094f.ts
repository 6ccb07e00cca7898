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
  source: 'https://github.com/gizmodata/gizmosql/commit/1157d61b4df224e29065fafe4ae0b02cce3f4500',
  summary: 'A client loads rows in bulk inside a transaction that it has opened.',
  matches: (statement) => statement.isInTransaction && isLoad(statement),
  witness: ['CREATE TABLE t (v INTEGER)', 'BEGIN', 'INSERT INTO t VALUES (1), (2)', 'COMMIT'],
  control: ['CREATE TABLE t (v INTEGER)', 'INSERT INTO t VALUES (1), (2)'],
} satisfies Trigger
