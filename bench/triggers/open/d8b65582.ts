import type { Trigger } from '../trigger.js'

export default {
  source: 'https://github.com/pgEdge/spock/commit/3387e1a1237d67eb692392811bfce73de6762f19',
  summary: 'A row is inserted or updated in a table that has a generated column.',
  matches: ({ kind, outcome, after, rowCount }) =>
    rowCount > 0 &&
    ['INSERT', 'UPDATE', 'MERGE'].includes(kind) &&
    outcome === 'committed' &&
    after !== undefined &&
    after.database !== 'temp' &&
    after.columns.some((one) => one.isGenerated),
  witness: [
    'CREATE TABLE t (id INTEGER PRIMARY KEY, n INTEGER GENERATED ALWAYS AS (id * 2))',
    'INSERT INTO t (id) VALUES (1)',
  ],
  control: [
    'CREATE TABLE t (id INTEGER PRIMARY KEY, n INTEGER DEFAULT 2)',
    'INSERT INTO t (id) VALUES (1)',
  ],
} satisfies Trigger
