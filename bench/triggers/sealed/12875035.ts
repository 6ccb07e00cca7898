import type { Trigger } from '../trigger.js'

export default {
  source: 'https://github.com/superfly/corrosion/commit/ab83c8cc59b7967c30fde3a7aa0dd5e175389905',
  summary: 'A write stores a BLOB that is not empty in a column outside the primary key.',
  matches: ({ kind, outcome, after, added, removed }) => {
    if (outcome !== 'committed' || !after || after.database === 'temp') return false
    return (
      kind !== 'ALTER' &&
      after.columns.some(({ name, type }) => {
        if (type !== 'BLOB' || after.primaryKey.includes(name)) return false
        const old = new Set(removed.map((row) => row[name]))
        return added.some((row) => Boolean(row[name]) && !old.has(row[name]))
      })
    )
  },
  witness: ['CREATE TABLE t (id INTEGER PRIMARY KEY, v BLOB)', "INSERT INTO t VALUES (1, 'a')"],
  control: ['CREATE TABLE t (id INTEGER PRIMARY KEY, v BLOB)', "INSERT INTO t VALUES (1, '')"],
} satisfies Trigger
