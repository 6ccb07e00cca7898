import type { Trigger } from '../trigger.js'

export default {
  source: 'https://github.com/xataio/pgstream/commit/833fcd763a6a437d857ee3459d3f595de8b62c89',
  summary: 'A BLOB that is not empty is written, or is part of the key of a deleted row.',
  matches: ({ kind, outcome, after, added, removed }) => {
    if (!['INSERT', 'UPDATE', 'DELETE', 'MERGE'].includes(kind)) return false
    if (outcome !== 'committed' || !after || after.database === 'temp') return false
    return after.columns.some(
      ({ name, type }) =>
        type === 'BLOB' &&
        (added.some((row) => row[name]) ||
          (after.primaryKey.includes(name) && removed.some((row) => row[name]))),
    )
  },
  witness: [
    'CREATE TABLE t (id INTEGER PRIMARY KEY, b BLOB)',
    "INSERT INTO t VALUES (1, '\\xDE\\xAD'::BLOB)",
  ],
  control: [
    'CREATE TABLE t (id INTEGER PRIMARY KEY, b BLOB)',
    "INSERT INTO t VALUES (1, ''::BLOB), (2, NULL)",
  ],
} satisfies Trigger
