import type { Trigger } from '../trigger.js'

const INFINITE_LITERAL =
  /^SELECT (?:(?! FROM | WHERE ).)*'[+-]?inf(?:inity)?' (?:: ?:|AS) (?:DOUBLE|FLOAT[48]?|REAL)\b/is

export default {
  source: 'https://github.com/rqlite/rqlite/commit/42f9d778675387ffd04a988387d7fd82d9618bf2',
  summary:
    'A query returns an infinite floating-point number, or a write stores one for queries to return.',
  matches: ({ kind, words, outcome, after, added }) => {
    if (kind === 'SELECT') return outcome !== 'failed' && INFINITE_LITERAL.test(words)
    if (outcome !== 'committed' || !after) return false
    return after.columns.some(
      ({ name, type }) =>
        /^(?:FLOAT|DOUBLE)$/.test(type) &&
        added.some((row) => row[name] === 'inf' || row[name] === '-inf'),
    )
  },
  witness: [
    'CREATE TABLE t (id INTEGER PRIMARY KEY, v DOUBLE)',
    "INSERT INTO t VALUES (1, '-infinity')",
    'SELECT v FROM t',
  ],
  control: [
    'CREATE TABLE t (id INTEGER PRIMARY KEY, v DOUBLE)',
    'INSERT INTO t VALUES (1, 1e308)',
    'SELECT v FROM t',
  ],
} satisfies Trigger
