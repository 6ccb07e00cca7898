import type { Trigger } from '../trigger.js'

export default {
  source: 'https://github.com/dimitri/pgcopydb/commit/984269274ccdaf0d297ed82db635e6746be55b75',
  summary: 'A written string begins with the lower-case letters "null".',
  matches: ({ kind, outcome, after, added }) => {
    if (added.length === 0 || !['INSERT', 'UPDATE', 'MERGE'].includes(kind)) return false
    if (outcome !== 'committed' || !after || after.database === 'temp') return false
    return added.some((row) => Object.values(row).some((value) => value?.startsWith('null')))
  },
  witness: [
    'CREATE TABLE t (id INTEGER PRIMARY KEY, v VARCHAR)',
    "INSERT INTO t VALUES (1, 'null')",
  ],
  control: [
    'CREATE TABLE t (id INTEGER PRIMARY KEY, v VARCHAR)',
    "INSERT INTO t VALUES (1, NULL), (2, 'NULL')",
  ],
} satisfies Trigger
