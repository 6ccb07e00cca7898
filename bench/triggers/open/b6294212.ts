import type { Trigger } from '../trigger.js'

const WRITE = /^(?:INSERT|UPDATE|DELETE|MERGE|CREATE)$/

const withoutStrings = (words: string): string =>
  words.replace(/("[^"]*")|'[^']*'|\$(\w*)\$.*?\$\2\$/gs, (_, name) => name ?? "''")

export default {
  source: 'https://github.com/rqlite/rqlite/commit/d12f8e3411949b74825bf18b93cef35d6ce2ed05',
  summary: 'A write that changes rows calls random outside ORDER BY.',
  matches: ({ kind, words, outcome, added, removed }) =>
    outcome === 'committed' &&
    WRITE.test(kind) &&
    added.length + removed.length > 0 &&
    /(?<!ORDER BY "?)\bRANDOM"? \( \)/i.test(withoutStrings(words)),
  witness: [
    'CREATE TABLE t (id INTEGER PRIMARY KEY, v DOUBLE)',
    'INSERT INTO t VALUES (1, random())',
  ],
  control: ['CREATE TABLE t (id INTEGER PRIMARY KEY, v DOUBLE)', 'INSERT INTO t VALUES (1, pi())'],
} satisfies Trigger
