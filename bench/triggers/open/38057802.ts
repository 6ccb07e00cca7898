import type { Trigger } from '../trigger.js'

/** Empties the strings, so that their text is not read as SQL. */
const mask = (words: string): string =>
  words.replace(/("[^"]*")|(?:'[^']*')+/g, (_, name) => name ?? "''")

export default {
  source:
    'https://github.com/apecloud/myduckserver/commit/e419a160e3ebade86bb07750315ea593879c4533',
  summary:
    "A query reads the column types, defaults, keys or indexes of existing tables from PostgreSQL's catalog.",
  matches: ({ kind, words, outcome }, past) =>
    kind === 'SELECT' &&
    outcome === 'committed' &&
    /(?:FROM|JOIN|[.,]) "?PG_(?:ATTRIBUTE|ATTRDEF|CONSTRAINT|INDEX)\b/i.test(mask(words)) &&
    past.all.some(
      ({ after, outcome }) => outcome === 'committed' && after && after.database !== 'temp',
    ),
  witness: [
    'CREATE TABLE t (id INTEGER PRIMARY KEY, v INTEGER DEFAULT 1)',
    'SELECT contype, conkey FROM pg_catalog.pg_constraint',
  ],
  control: [
    'CREATE TABLE t (id INTEGER PRIMARY KEY, v INTEGER DEFAULT 1)',
    'SELECT constraint_type FROM duckdb_constraints()',
  ],
} satisfies Trigger
