import type { Trigger } from '../trigger.js'

export default {
  source: 'https://github.com/github/gh-ost/commit/b897defddcc3beea248cfaad0f0cacafde6d68f3',
  summary:
    'A row is updated in a table whose identifying key has a column of unbounded text or bytes.',
  matches: ({ kind, outcome, after, added, removed }) => {
    if (outcome !== 'committed' || !after || after.database === 'temp') return false
    if (kind === 'ALTER' || kind === 'CREATE' || added.length === 0 || removed.length === 0)
      return false
    const key = after.primaryKey.length > 0 ? after.primaryKey : (after.uniqueKeys[0] ?? [])
    return after.columns.some(
      ({ name, type }) => key.includes(name) && /^(?:VARCHAR|BLOB)$/.test(type),
    )
  },
  witness: [
    'CREATE TABLE t (id TEXT PRIMARY KEY, v INTEGER)',
    "INSERT INTO t VALUES ('1', 1)",
    'UPDATE t SET v = 2',
  ],
  control: [
    'CREATE TABLE t (id INTEGER PRIMARY KEY, v INTEGER)',
    "INSERT INTO t VALUES ('1', 1)",
    'UPDATE t SET v = 2',
  ],
} satisfies Trigger
