import type { Trigger } from '../trigger.js'

export default {
  source: 'https://github.com/xataio/pgstream/commit/72b61e1ba98b42ca0e154ae63c0a8d90640e63eb',
  summary: 'A CREATE INDEX CONCURRENTLY statement begins with a comment.',
  matches: ({ sql, words, outcome }) =>
    outcome === 'committed' &&
    /^CREATE (?:UNIQUE )?INDEX CONCURRENTLY /.test(words) &&
    /^\s*(?:--|\/\*)/.test(sql),
  witness: [
    'CREATE TABLE t (id INTEGER PRIMARY KEY, v VARCHAR)',
    '/* migration */ CREATE INDEX CONCURRENTLY i ON t (v)',
  ],
  control: [
    'CREATE TABLE t (id INTEGER PRIMARY KEY, v VARCHAR)',
    'CREATE INDEX CONCURRENTLY i ON t (v)',
  ],
} satisfies Trigger
