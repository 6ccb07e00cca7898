import type { Trigger } from '../trigger.js'

export default {
  source: 'https://github.com/PeerDB-io/peerdb/commit/24ba550383626cc895bc3b7e2e5aaff45d62569b',
  summary: 'A row is written to a table that has a DECIMAL column.',
  matches: ({ outcome, kind, after, added }) =>
    outcome === 'committed' &&
    kind !== 'ALTER' &&
    added.length > 0 &&
    after?.database !== 'temp' &&
    !!after?.columns.some(({ type }) => /^DECIMAL\(\d+,\d+\)$/.test(type)),
  witness: ['CREATE TABLE t (a NUMERIC(10, 2))', 'INSERT INTO t VALUES (1.25)'],
  control: ['CREATE TABLE t (a DOUBLE)', 'INSERT INTO t VALUES (1.25)'],
} satisfies Trigger
