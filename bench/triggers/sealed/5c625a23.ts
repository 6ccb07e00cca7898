import type { Trigger } from '../trigger.js'

export default {
  source: 'https://github.com/rqlite/rqlite/commit/8c3adda68bdba16f6420d57c3c4cd9f3f012608d',
  summary:
    'A table with rows has a single quote in its name, or a double quote in the name of a column.',
  matches: ({ outcome, after, added, kind }) => {
    if (outcome !== 'committed' || !after || after.database === 'temp') return false
    if (after.rows.length === 0 || (added.length === 0 && kind !== 'ALTER')) return false
    return after.name.includes("'") || after.columns.some(({ name }) => name.includes('"'))
  },
  witness: ['CREATE TABLE t (id INTEGER, "a""b" INTEGER)', 'INSERT INTO t VALUES (1, 2)'],
  control: ['CREATE TABLE t (id INTEGER, "a b" INTEGER)', 'INSERT INTO t VALUES (1, 2)'],
} satisfies Trigger
