import type { Row, Trigger } from '../trigger.js'

export default {
  source: 'https://github.com/pgEdge/spock/commit/5e0ddcb471f03b8ad707489714bc0e8e4d524be7',
  summary: 'An update changes a row and leaves one of its values of more than 2 kB as it was.',
  matches: ({ kind, outcome, after, added, removed }) => {
    if (removed.length === 0 || !['INSERT', 'UPDATE', 'MERGE'].includes(kind)) return false
    if (outcome !== 'committed' || !after || after.database === 'temp') return false
    // An UPDATE may change the key itself, so only the other statements pair their rows by it.
    const key = kind === 'UPDATE' ? [] : after.primaryKey
    return after.columns.some(({ name }) => {
      const listLarge = (rows: readonly Row[]) =>
        rows
          .filter((row) => (row[name]?.length ?? 0) > 2048)
          .map((row) => JSON.stringify([...key, name].map((one) => row[one])))
      const old = new Set(listLarge(removed))
      return old.size > 0 && listLarge(added).some((one) => old.has(one))
    })
  },
  witness: [
    'CREATE TABLE t (id INTEGER PRIMARY KEY, v VARCHAR, n INTEGER)',
    "INSERT INTO t SELECT 1, string_agg(md5(range::VARCHAR), ''), 0 FROM range(300)",
    'UPDATE t SET n = 1',
  ],
  control: [
    'CREATE TABLE t (id INTEGER PRIMARY KEY, v VARCHAR, n INTEGER)',
    "INSERT INTO t SELECT 1, string_agg(md5(range::VARCHAR), ''), 0 FROM range(300)",
    "UPDATE t SET n = 1, v = v || 'x'",
  ],
} satisfies Trigger
