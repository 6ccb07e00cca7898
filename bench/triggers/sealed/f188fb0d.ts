import type { Table, Trigger } from '../trigger.js'

const hasQuote = ({ schema, name, columns }: Table): boolean =>
  [schema, name, ...columns.map((one) => one.name)].some((one) => one.includes('"'))

export default {
  source: 'https://github.com/xataio/pgstream/commit/0549655fdd4af8ea38f357de734326a268e10d04',
  summary:
    'A table gets rows while its name, or that of its schema or of a column, contains a double quote.',
  matches: ({ kind, outcome, before, after, added }) => {
    if (outcome !== 'committed' || !after || after.database === 'temp') return false
    const isRenamed = kind === 'ALTER' && before !== undefined && !hasQuote(before)
    return (isRenamed ? after.rows : added).length > 0 && hasQuote(after)
  },
  witness: [
    'CREATE TABLE t (id INTEGER PRIMARY KEY, "a ""b""" VARCHAR)',
    "INSERT INTO t VALUES (1, 'a')",
  ],
  control: [
    'CREATE TABLE t (id INTEGER PRIMARY KEY, "a b" VARCHAR)',
    "INSERT INTO t VALUES (1, 'a')",
  ],
} satisfies Trigger
