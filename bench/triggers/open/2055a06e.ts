import type { Row, Trigger } from '../trigger.js'

export default {
  source: 'https://github.com/supabase/etl/commit/05b1d9bedcde94e2bdc24e343ead90e90e9fcd85',
  summary: 'An update changes the primary key of a row.',
  matches: ({ outcome, kind, words, after, added, removed }) => {
    const isUpdate =
      kind === 'UPDATE' ||
      kind === 'INSERT' ||
      (kind === 'MERGE' && !words.includes(' THEN DELETE'))
    if (outcome !== 'committed' || !isUpdate || removed.length === 0 || !after?.primaryKey.length)
      return false
    if (after.database === 'temp' || after.rows.length >= 5000) return false
    const keyOf = (row: Row) => JSON.stringify(after.primaryKey.map((name) => row[name]))
    const kept = new Set(added.map(keyOf))
    return removed.some((row) => !kept.has(keyOf(row)))
  },
  witness: [
    'CREATE TABLE t (id INTEGER PRIMARY KEY, a INTEGER)',
    'INSERT INTO t VALUES (1, 1)',
    'UPDATE t SET id = 2',
  ],
  control: [
    'CREATE TABLE t (id INTEGER PRIMARY KEY, a INTEGER)',
    'INSERT INTO t VALUES (1, 1)',
    'UPDATE t SET id = 1, a = 2',
  ],
} satisfies Trigger
