import type { Trigger } from '../trigger.js'

export default {
  source: 'https://github.com/superfly/corrosion/commit/6573ddb7170525f7f0a0554de49fc2f31109602c',
  summary: 'A statement of a batch fails after an earlier one has changed rows.',
  matches: ({ outcome, isInBatch }, past) => {
    if (outcome !== 'failed' || !isInBatch) return false
    const last = past.inSession.findLast(
      (one) => !one.isInBatch || one.outcome === 'failed' || one.kind !== 'SELECT',
    )
    return last?.isInBatch === true && last.added.length + last.removed.length > 0
  },
  witness: [
    'CREATE TABLE t (id INTEGER PRIMARY KEY)',
    ['INSERT INTO t VALUES (1)', 'INSERT INTO t VALUES (1)'],
  ],
  control: [
    'CREATE TABLE t (id INTEGER PRIMARY KEY)',
    'INSERT INTO t VALUES (1)',
    'INSERT INTO t VALUES (1)',
  ],
} satisfies Trigger
