import type { Past, Row, Trigger } from '../trigger.js'

/** Whether the row's key is the single number n, and was the nth key that the table got. */
function isOrdinal(row: Row, [name = '', ...others]: readonly string[], past: Past): boolean {
  const ordinal = Number(row[name])
  if (others.length > 0 || !Number.isInteger(ordinal)) return false
  const keys = new Set<unknown>()
  for (const { outcome, added } of past.onTable)
    for (const one of outcome === 'committed' ? added : []) {
      keys.add(one[name])
      if (one[name] === row[name]) return keys.size === ordinal
      if (keys.size >= ordinal) return false
    }
  return false
}

export default {
  source: 'https://github.com/vlcn-io/cr-sqlite/commit/6cc25221e05d2cccd6ba8fd19370ee211d63bd24',
  summary:
    "An UPDATE changes a primary key that is not simply the row's number in order of insertion.",
  matches: ({ kind, outcome, before, added, removed }, past) => {
    if (outcome !== 'committed' || !before || before.database === 'temp') return false
    if (kind !== 'UPDATE' || before.primaryKey.length === 0) return false
    const keyOf = (row: Row) => JSON.stringify(before.primaryKey.map((name) => row[name]))
    const keys = new Set(added.map(keyOf))
    return removed.some((row) => !keys.has(keyOf(row)) && !isOrdinal(row, before.primaryKey, past))
  },
  witness: [
    'CREATE TABLE t (id INTEGER PRIMARY KEY, v INTEGER)',
    'INSERT INTO t VALUES (7, 0)',
    'UPDATE t SET id = 8',
  ],
  control: [
    'CREATE TABLE t (id INTEGER PRIMARY KEY, v INTEGER)',
    'INSERT INTO t VALUES (7, 0)',
    'UPDATE t SET v = 8',
  ],
} satisfies Trigger
