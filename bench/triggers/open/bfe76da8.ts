import type { Trigger } from '../trigger.js'

export default {
  source: 'https://github.com/pgEdge/spock/commit/a290988acb756d87467097126493766667ec8a8a',
  summary: 'A permanent table is created by CREATE TABLE AS inside EXPLAIN ANALYZE.',
  matches: ({ words, outcome }) =>
    outcome === 'committed' &&
    /^EXPLAIN (?:ANALY[SZ]E|\( [^)]*\bANALY[SZ]E\b[^)]*\)) CREATE (?:OR REPLACE )?TABLE .* AS /s.test(
      words,
    ),
  witness: ['EXPLAIN ANALYZE CREATE TABLE t AS SELECT 1 AS id'],
  control: ['EXPLAIN CREATE TABLE t AS SELECT 1 AS id'],
} satisfies Trigger
