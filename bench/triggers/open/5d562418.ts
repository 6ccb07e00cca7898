import type { Trigger } from '../trigger.js'

export default {
  source: 'https://github.com/dimitri/pgcopydb/commit/82d24e13c87467715f84aae932de9196920d7ddc',
  summary: 'A floating-point or decimal value that needs more than six decimal places is written.',
  matches: ({ kind, outcome, after, added }) => {
    if (added.length === 0 || !['INSERT', 'UPDATE', 'MERGE'].includes(kind)) return false
    if (outcome !== 'committed' || !after || after.database === 'temp') return false
    return after.columns.some(
      ({ name, type }) =>
        /^(?:DOUBLE|FLOAT|DECIMAL\(\d+,\d+\))$/.test(type) &&
        added.some((row) => {
          const value = Number(row[name])
          return Number.isFinite(value) && Number(value.toFixed(6)) !== value
        }),
    )
  },
  witness: [
    'CREATE TABLE t (id INTEGER PRIMARY KEY, x DOUBLE)',
    'INSERT INTO t VALUES (1, 12.123456789)',
  ],
  control: [
    'CREATE TABLE t (id INTEGER PRIMARY KEY, x DOUBLE)',
    'INSERT INTO t VALUES (1, 12.123456)',
  ],
} satisfies Trigger
