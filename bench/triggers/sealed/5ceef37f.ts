import type { Trigger } from '../trigger.js'

export default {
  source:
    'https://github.com/2ndQuadrant/pglogical/commit/40db07ec8af9109368180bd602c7e9bd19617ba2',
  summary:
    'An index is created on a table of about 8 MB or more, which is enough for a parallel build.',
  matches: ({ words, outcome, before, after }, past) => {
    if (!/^CREATE (?:UNIQUE )?INDEX /.test(words)) return false
    if (outcome !== 'committed' || !after || after.database === 'temp') return false
    const { rows } = after
    if (rows.length === 0 || after.indexes.length === before?.indexes.length) return false
    let count = 0
    for (const one of past.onTable) {
      if (one.outcome !== 'committed') continue
      if (one.kind === 'INSERT' || one.kind === 'CREATE') count += one.rowCount
      else if (one.kind === 'DELETE') count -= one.rowCount
      else if (one.kind === 'TRUNCATE') count = 0
    }
    // A row takes 28 bytes besides its values, and a value above 2 kB is stored elsewhere.
    let bytes = 28 * rows.length
    for (const row of rows)
      for (const value of Object.values(row)) bytes += Math.min(value?.length ?? 0, 2000)
    const total = rows.length < 5000 ? rows.length : Math.max(count, rows.length)
    return (bytes / rows.length) * total >= 8 * 2 ** 20
  },
  witness: [
    'CREATE TABLE t (id INTEGER, v VARCHAR)',
    "INSERT INTO t SELECT range, repeat('a', 200) FROM range(50000)",
    'CREATE INDEX i ON t (id)',
  ],
  control: [
    'CREATE TABLE t (id INTEGER, v VARCHAR)',
    "INSERT INTO t SELECT range, repeat('a', 200) FROM range(50)",
    'CREATE INDEX i ON t (id)',
  ],
} satisfies Trigger
