import type { Trigger } from '../trigger.js'

export default {
  source: 'https://github.com/zendesk/maxwell/commit/65d4e4f414df9b9c86ed323a7fd18f5b150de9dd',
  summary:
    'A transaction is rolled back after it dropped a temporary table, or created one and changed rows of a permanent table.',
  matches: ({ kind, outcome, isInTransaction }, past) => {
    if (!/^(?:ROLLBACK|ABORT)$/.test(kind) || outcome === 'failed' || !isInTransaction) return false
    const done = past.inTransaction.filter((one) => one.outcome !== 'failed')
    if (done.some((one) => one.kind === 'DROP' && one.before?.database === 'temp')) return true
    return (
      done.some((one) =>
        /^CREATE (?:OR REPLACE )?(?:LOCAL )?TEMP(?:ORARY)? TABLE /.test(one.words),
      ) && done.some((one) => one.rowCount > 0 && !!one.before && one.before.database !== 'temp')
    )
  },
  witness: [
    'CREATE TABLE t (a INTEGER)',
    'BEGIN',
    'CREATE TEMP TABLE u (a INTEGER)',
    'INSERT INTO t VALUES (1)',
    'ROLLBACK',
  ],
  control: [
    'CREATE TABLE t (a INTEGER)',
    'CREATE TEMP TABLE u (a INTEGER)',
    'BEGIN',
    'INSERT INTO t VALUES (1)',
    'ROLLBACK',
  ],
} satisfies Trigger
