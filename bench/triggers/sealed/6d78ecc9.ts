import type { Trigger } from '../trigger.js'

export default {
  source: 'https://github.com/sequinstream/sequin/commit/680303db9e9f73a8293ad621bd07206c8f5c3ae6',
  summary: 'A table that is not temporary is dropped.',
  matches: ({ outcome, kind, before }) =>
    outcome === 'committed' && kind === 'DROP' && !!before && before.database !== 'temp',
  witness: ['CREATE TABLE t (a INTEGER)', 'DROP TABLE t'],
  control: ['CREATE TEMP TABLE t (a INTEGER)', 'DROP TABLE t', 'DROP TABLE IF EXISTS t'],
} satisfies Trigger
