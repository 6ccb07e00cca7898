import type { Trigger } from '../trigger.js'

export default {
  source: 'https://github.com/vlcn-io/cr-sqlite/commit/12e2c316cb5cac55135efae80a42f2cae739782a',
  summary:
    'An ALTER gives a keyed table a new or renamed column outside the key, in which existing rows differ from the default.',
  matches: ({ kind, outcome, before, after }) => {
    if (outcome !== 'committed' || !after || after.database === 'temp') return false
    if (kind !== 'ALTER' || !before || after.primaryKey.length === 0) return false
    const column = after.columns.find(
      ({ name }) => !before.columns.some((old) => old.name === name),
    )
    if (!column || column.isGenerated || after.primaryKey.includes(column.name)) return false
    const values = new Set(after.rows.map((row) => row[column.name]))
    if (after.columns.length > before.columns.length) return values.size > 1
    values.delete(column.default?.replace(/^'(.*)'$/s, '$1') ?? null)
    return values.size > 0
  },
  witness: [
    'CREATE TABLE t (id INTEGER PRIMARY KEY, v INTEGER)',
    'INSERT INTO t VALUES (1, 5)',
    'ALTER TABLE t RENAME v TO w',
  ],
  control: [
    'CREATE TABLE t (id INTEGER PRIMARY KEY, v INTEGER)',
    'INSERT INTO t VALUES (1, NULL)',
    'ALTER TABLE t RENAME v TO w',
    'ALTER TABLE t ADD x INTEGER DEFAULT 3',
  ],
} satisfies Trigger
