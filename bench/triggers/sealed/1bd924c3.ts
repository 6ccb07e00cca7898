import type { Trigger } from '../trigger.js'

export default {
  source: 'https://github.com/zendesk/maxwell/commit/4051c9101d1f16326aa5e5d5eb9d9b0ae9500925',
  summary: 'A unique index is added with IF NOT EXISTS.',
  matches: ({ outcome, words, before }) =>
    outcome === 'committed' &&
    words.startsWith('CREATE UNIQUE INDEX IF NOT EXISTS ') &&
    before?.database !== 'temp',
  witness: ['CREATE TABLE t (a INTEGER)', 'CREATE UNIQUE INDEX IF NOT EXISTS i ON t (a)'],
  control: [
    'CREATE TABLE t (a INTEGER)',
    'CREATE UNIQUE INDEX i ON t (a)',
    'CREATE INDEX IF NOT EXISTS j ON t (a)',
  ],
} satisfies Trigger
