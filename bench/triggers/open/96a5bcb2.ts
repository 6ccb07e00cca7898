import type { Trigger } from '../trigger.js'

export default {
  source: 'https://github.com/xataio/pgstream/commit/c06f9bd63f3a7c114e841da4bd70c5a3e71214b6',
  summary: 'An empty string is stored in a table that has an enum column.',
  matches: ({ outcome, after, added }) => {
    if (added.length === 0) return false
    if (outcome !== 'committed' || !after || after.database === 'temp') return false
    if (!after.columns.some(({ type }) => type.startsWith('ENUM('))) return false
    return after.columns.some(
      ({ name, type }) => type !== 'BLOB' && added.some((row) => row[name] === ''),
    )
  },
  witness: [
    "CREATE TABLE t (id INTEGER PRIMARY KEY, v VARCHAR, e ENUM('a', 'b'))",
    "INSERT INTO t VALUES (1, '', 'a')",
  ],
  control: [
    "CREATE TABLE t (id INTEGER PRIMARY KEY, v VARCHAR, e ENUM('a', 'b'))",
    "INSERT INTO t VALUES (1, 'x', 'a'), (2, NULL, 'b')",
  ],
} satisfies Trigger
