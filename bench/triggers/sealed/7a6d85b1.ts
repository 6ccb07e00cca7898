import type { Row, Trigger } from '../trigger.js'

export default {
  source: 'https://github.com/pgEdge/spock/commit/f50961dac1ebcc7a1693d462a51fafe4927c1de0',
  summary: 'An update sets a value that was not NULL to NULL.',
  matches: ({ kind, outcome, after, added, removed }) => {
    if (removed.length === 0 || !['INSERT', 'UPDATE', 'MERGE'].includes(kind)) return false
    if (outcome !== 'committed' || !after || after.database === 'temp') return false
    const names = after.columns.map(({ name }) => name)
    const countNulls = (rows: readonly Row[], name: string) =>
      rows.filter((row) => row[name] === null).length
    if (kind === 'UPDATE' || added.length === removed.length) {
      if (names.some((name) => countNulls(added, name) > countNulls(removed, name))) return true
    }
    if (after.primaryKey.length === 0) return false
    const keyOf = (row: Row) => JSON.stringify(after.primaryKey.map((name) => row[name]))
    const old = new Map(removed.map((row) => [keyOf(row), row]))
    return added.some((row) => {
      const was = old.get(keyOf(row))
      return names.some((name) => row[name] === null && was?.[name] != null)
    })
  },
  witness: [
    'CREATE TABLE t (id INTEGER PRIMARY KEY, v VARCHAR)',
    "INSERT INTO t VALUES (1, 'a')",
    'UPDATE t SET v = NULL',
  ],
  control: [
    'CREATE TABLE t (id INTEGER PRIMARY KEY, v VARCHAR)',
    'INSERT INTO t VALUES (1, NULL)',
    "UPDATE t SET v = 'b'",
  ],
} satisfies Trigger
