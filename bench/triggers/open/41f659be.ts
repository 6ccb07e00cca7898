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
  source: 'https://github.com/vlcn-io/cr-sqlite/commit/cdbfb8c48b624ceb535876a887ad4eed8a2363aa',
  summary:
    "A DELETE removes a row whose primary key is not simply the row's number in order of insertion.",
  matches: ({ kind, outcome, before, removed }, past) => {
    if (outcome !== 'committed' || !before || before.database === 'temp') return false
    if (kind !== 'DELETE' || before.primaryKey.length === 0) return false
    return removed.some((row) => !isOrdinal(row, before.primaryKey, past))
  },
  witness: [
    'CREATE TABLE t (id INTEGER PRIMARY KEY, v INTEGER)',
    'INSERT INTO t VALUES (1, 0), (7, 0)',
    'DELETE FROM t WHERE id = 7',
  ],
  control: [
    'CREATE TABLE t (id INTEGER PRIMARY KEY, v INTEGER)',
    'INSERT INTO t VALUES (1, 0), (7, 0)',
    'DELETE FROM t WHERE id = 1',
  ],
} satisfies Trigger
