import type { Table, Trigger } from '../trigger.js'

/** DuckDB's reserved words, and MySQL's `key` and `index`. */
const RESERVED = new Set(
  `all analyse analyze and anti any array as asc asof asymmetric at authorization binary both by case cast check
  collate collation column concurrently constraint create cross default deferrable desc describe distinct do else
  end except false fetch for foreign freeze from full glob group having ilike in index initially inner intersect
  into is isnull join key lambda lateral leading left like limit natural not notnull null offset on only or order
  outer overlaps pivot pivot_longer pivot_wider placing positional primary qualify references returning right
  select semi show similar some summarize symmetric table tablesample then to trailing true union unique unpack
  unpivot using variadic verbose when where window with`.split(/\s+/),
)
const needsQuotes = (name: string) =>
  RESERVED.has(name.toLowerCase()) || /^\d|[^\w$\u0080-\uffff]/.test(name)
const isAffected = (table: Table | undefined) =>
  !!table &&
  table.database !== 'temp' &&
  (table.primaryKey.some(needsQuotes) || (table.schema + table.name).includes('"'))

export default {
  source: 'https://github.com/zendesk/maxwell/commit/8e23a195091d5047e1b621973eee388102937f36',
  summary:
    'A table gets a primary key column whose name must be quoted, or a table or schema name that contains the quote character.',
  matches: ({ outcome, kind, words, before, after }) =>
    outcome === 'committed' &&
    (kind === 'CREATE' || kind === 'ALTER') &&
    isAffected(after) &&
    (words.startsWith('CREATE OR REPLACE') || !isAffected(before)),
  witness: ['CREATE TABLE t ("order" INTEGER PRIMARY KEY, a INTEGER)'],
  control: ['CREATE TABLE t ("order" INTEGER, a INTEGER PRIMARY KEY)'],
} satisfies Trigger
