import type { Trigger } from '../trigger.js'

// PostgreSQL writes a volatile default into every row, and keeps any other in the catalog.
const VOLATILE = /^(?!').*\b(?:nextval|random|gen_random_uuid|uuid\w*)"?\(/is

export default {
  source:
    'https://github.com/2ndQuadrant/pglogical/commit/2f509076ad09d59345330cc30e25e009f08c04ca',
  summary: 'A column with a constant non-NULL default is added to a table that already has rows.',
  matches: ({ kind, outcome, before, after }) => {
    if (kind !== 'ALTER' || !before?.rows.length) return false
    if (outcome !== 'committed' || !after || after.database === 'temp') return false
    const added = after.columns[before.columns.length]
    if (!added?.default || added.isGenerated || VOLATILE.test(added.default)) return false
    return after.rows.some((row) => row[added.name] != null)
  },
  witness: [
    'CREATE TABLE t (id INTEGER PRIMARY KEY, v VARCHAR)',
    "INSERT INTO t VALUES (1, 'a')",
    'ALTER TABLE t ADD COLUMN n INTEGER DEFAULT 7',
  ],
  control: [
    'CREATE TABLE t (id INTEGER PRIMARY KEY, v VARCHAR)',
    'ALTER TABLE t ADD COLUMN n INTEGER DEFAULT 7',
    'INSERT INTO t (id) VALUES (1)',
    'ALTER TABLE t ADD COLUMN m INTEGER',
  ],
} satisfies Trigger
