import type { Trigger } from '../trigger.js'

export default {
  source: 'https://github.com/github/gh-ost/commit/aadbb79dea0d5710acb6ad762964ebe299714c11',
  summary:
    'A written row has a binary value that ends in a zero byte, in a column outside the primary key.',
  matches: ({ outcome, after, added }) => {
    if (outcome !== 'committed' || !after || after.database === 'temp') return false
    return after.columns.some(
      ({ name, type }) =>
        type === 'BLOB' &&
        !after.primaryKey.includes(name) &&
        added.some((row) => row[name]?.endsWith('\\x00')),
    )
  },
  witness: [
    'CREATE TABLE t (id INTEGER PRIMARY KEY, v BLOB)',
    "INSERT INTO t VALUES (1, 'a\\x00')",
  ],
  control: [
    'CREATE TABLE t (id INTEGER PRIMARY KEY, v BLOB)',
    "INSERT INTO t VALUES (1, '\\x00a')",
  ],
} satisfies Trigger
