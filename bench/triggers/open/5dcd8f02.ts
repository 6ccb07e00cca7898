import type { Trigger } from '../trigger.js'

export default {
  source: 'https://github.com/github/gh-ost/commit/783ef188b6cc638dbdafc2a1fce4e05f60cf6c5a',
  summary: 'Rows are written to a table that has a generated column.',
  matches: ({ outcome, after, added }) => {
    if (outcome !== 'committed' || !after || after.database === 'temp') return false
    return added.length > 0 && after.columns.some(({ isGenerated }) => isGenerated)
  },
  witness: [
    'CREATE TABLE t (id INTEGER PRIMARY KEY, g INTEGER GENERATED ALWAYS AS (id + 1))',
    'INSERT INTO t (id) VALUES (1)',
  ],
  control: [
    'CREATE TABLE t (id INTEGER PRIMARY KEY, g INTEGER DEFAULT 2)',
    'INSERT INTO t (id) VALUES (1)',
  ],
} satisfies Trigger
