import type { Trigger } from '../trigger.js'

const LINE_MAX = 10 * 2 ** 20

const sizeOf = (texts: readonly (string | null)[]): number =>
  texts.reduce((sum, text) => sum + new TextEncoder().encode(text ?? '').length, 0)

export default {
  source: 'https://github.com/PostHog/duckgres/commit/68a0871f9955ac37c4ada1b24495292647370b7c',
  summary: 'A client loads a row whose text is longer than 10 MiB.',
  matches: ({ kind, sql, parameters, outcome, added }) =>
    kind === 'INSERT' &&
    outcome !== 'failed' &&
    sizeOf([sql, ...parameters]) > LINE_MAX &&
    added.some((row) => sizeOf(Object.values(row)) > LINE_MAX),
  witness: [
    'CREATE TABLE t (v VARCHAR)',
    { sql: 'INSERT INTO t VALUES ($1)', parameters: ['x'.repeat(LINE_MAX + 1)] },
  ],
  control: [
    'CREATE TABLE t (v VARCHAR)',
    { sql: 'INSERT INTO t VALUES ($1)', parameters: ['x'.repeat(1000)] },
  ],
} satisfies Trigger
