import type { Trigger } from '../trigger.js'

export default {
  source: 'https://github.com/zendesk/maxwell/commit/6c25dc7aaaba4d2034a840985707ff99611e4fa7',
  summary: 'An index is dropped with IF EXISTS.',
  matches: ({ outcome, words }) =>
    outcome === 'committed' && words.startsWith('DROP INDEX IF EXISTS '),
  witness: ['CREATE TABLE t (a INTEGER)', 'CREATE INDEX i ON t (a)', 'DROP INDEX IF EXISTS i'],
  control: ['CREATE TABLE t (a INTEGER)', 'CREATE INDEX i ON t (a)', 'DROP INDEX i'],
} satisfies Trigger
