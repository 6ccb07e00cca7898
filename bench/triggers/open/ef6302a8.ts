import type { Trigger } from '../trigger.js'

export default {
  source: 'https://github.com/pgEdge/spock/commit/755c05cb73e4ad5dbbeaf2efb398eb52a6191d2e',
  summary: 'A row that equals another row is inserted into a table without a primary key.',
  matches: ({ kind, outcome, after, added, removed }) => {
    if (added.length <= removed.length || (kind !== 'INSERT' && kind !== 'MERGE')) return false
    if (outcome !== 'committed' || !after || after.database === 'temp') return false
    if (after.primaryKey.length > 0) return false
    const unseen = new Set(added.map((row) => JSON.stringify(row)))
    const seen = new Set<string>()
    return after.rows.some((row) => {
      const text = JSON.stringify(row)
      if (unseen.delete(text)) seen.add(text)
      else if (seen.has(text)) return true
      return false
    })
  },
  witness: [
    'CREATE TABLE t (id INTEGER, v VARCHAR)',
    "INSERT INTO t VALUES (1, 'a')",
    "INSERT INTO t VALUES (1, 'a')",
  ],
  control: [
    'CREATE TABLE t (id INTEGER, v VARCHAR)',
    "INSERT INTO t VALUES (1, 'a')",
    "INSERT INTO t VALUES (1, 'b')",
  ],
} satisfies Trigger
