import type { Trigger } from '../trigger.js'

export default {
  source: 'https://github.com/superfly/corrosion/commit/b8cb4a6f26897780ecd64691265c5410c222822f',
  summary:
    'An open transaction gets a second BEGIN, or a statement other than ROLLBACK after one that failed.',
  matches: ({ kind, isInTransaction }, past) => {
    if (!isInTransaction || kind === 'ROLLBACK' || kind === 'ABORT') return false
    return (
      kind === 'BEGIN' ||
      kind === 'START' ||
      past.inTransaction.some(({ outcome }) => outcome === 'failed')
    )
  },
  witness: [
    'CREATE TABLE t (id INTEGER PRIMARY KEY)',
    'BEGIN',
    'INSERT INTO t VALUES (1)',
    'INSERT INTO t VALUES (1)',
    'SELECT 1',
    'ROLLBACK',
  ],
  control: [
    'CREATE TABLE t (id INTEGER PRIMARY KEY)',
    'BEGIN',
    'INSERT INTO t VALUES (1)',
    'INSERT INTO t VALUES (1)',
    'ROLLBACK',
    'SELECT 1',
  ],
} satisfies Trigger
