import type { Row, Trigger } from '../trigger.js'

const WRITES = new Set(['INSERT', 'UPDATE', 'DELETE', 'MERGE'])

export default {
  source: 'https://github.com/sequinstream/sequin/commit/b733feec06cbbff9a79c96a28f5f8a8ee970d962',
  summary: 'One transaction changes the row with the same primary key more than once.',
  matches: ({ outcome, kind, isInTransaction, after, added, removed }, past) => {
    if (
      outcome !== 'committed' ||
      !isInTransaction ||
      !WRITES.has(kind) ||
      !after?.primaryKey.length ||
      after.database === 'temp'
    )
      return false
    const keyOf = (row: Row) => JSON.stringify(after.primaryKey.map((name) => row[name]))
    const keys = new Set([...added, ...removed].map(keyOf))
    return (
      keys.size > 0 &&
      past.inTransaction.some(
        (one) =>
          WRITES.has(one.kind) &&
          one.after?.name === after.name &&
          one.after.schema === after.schema &&
          one.after.database === after.database &&
          [...one.added, ...one.removed].some((row) => keys.has(keyOf(row))),
      )
    )
  },
  witness: [
    'CREATE TABLE t (id INTEGER PRIMARY KEY, a INTEGER)',
    'BEGIN',
    'INSERT INTO t VALUES (1, 1)',
    'UPDATE t SET a = 2',
    'COMMIT',
  ],
  control: [
    'CREATE TABLE t (id INTEGER PRIMARY KEY, a INTEGER)',
    'INSERT INTO t VALUES (1, 1)',
    'BEGIN',
    'UPDATE t SET a = 2',
    'INSERT INTO t VALUES (2, 1)',
    'COMMIT',
  ],
} satisfies Trigger
