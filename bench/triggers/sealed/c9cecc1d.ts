import type { Trigger } from '../trigger.js'

const WRITE = /^(?:INSERT|UPDATE|DELETE|MERGE|CREATE)$/
const CLOCK_CALL =
  /\b(?:NOW|TODAY|TRANSACTION_TIMESTAMP|GET_CURRENT_TIME(?:STAMP)?|CURRENT_DATE|CURRENT_LOCALTIME(?:STAMP)?)"? \( \)/i

const withoutStrings = (words: string): string =>
  words.replace(/("[^"]*")|'[^']*'|\$(\w*)\$.*?\$\2\$/gs, (_, name) => name ?? "''")

export default {
  source: 'https://github.com/rqlite/rqlite/commit/08468badf15ad6e235ea2976a2f75a49d63680be',
  summary:
    'A write reads the clock with a call that has no arguments, or calls random with a quoted name or a gap before the parenthesis.',
  matches: ({ kind, sql, words, outcome, added, removed }) => {
    if (outcome !== 'committed' || !WRITE.test(kind) || added.length + removed.length === 0)
      return false
    const text = withoutStrings(words)
    return CLOCK_CALL.test(text) || (/\bRANDOM"? \( \)/i.test(text) && !/random\(/i.test(sql))
  },
  witness: [
    'CREATE TABLE t (id INTEGER PRIMARY KEY, v TIMESTAMPTZ)',
    'INSERT INTO t VALUES (1, now())',
  ],
  control: [
    'CREATE TABLE t (id INTEGER PRIMARY KEY, v TIMESTAMPTZ)',
    'INSERT INTO t VALUES (1, CURRENT_TIMESTAMP)',
  ],
} satisfies Trigger
