import type { Trigger } from '../trigger.js'

export default {
  source: 'https://github.com/dimitri/pgcopydb/commit/17b23389d551d679ca877f06e2c4b1715df81fe2',
  summary:
    'A written value ends in a single quote, or contains one in a column that is not declared as TEXT.',
  matches: ({ kind, outcome, after, added }, past) => {
    if (added.length === 0 || !['INSERT', 'UPDATE', 'MERGE'].includes(kind)) return false
    if (outcome !== 'committed' || !after || after.database === 'temp') return false
    const isText = (name: string) =>
      past.onTable.some(
        ({ kind, words }) =>
          (kind === 'CREATE' || kind === 'ALTER') &&
          [name, `"${name}"`].some(
            (one) =>
              words.toUpperCase().includes(` ${one.toUpperCase()} TEXT `) ||
              words.toUpperCase().endsWith(` ${one.toUpperCase()} TEXT`),
          ),
      )
    // DuckDB's text of a nested value or a BLOB has quotes that PostgreSQL's would not have.
    return after.columns.some(
      ({ name, type }) =>
        /^(?:VARCHAR|JSON|ENUM\(.*\))$/s.test(type) &&
        added.some((row) => row[name]?.includes("'")) &&
        (added.some((row) => row[name]?.endsWith("'")) || !isText(name)),
    )
  },
  witness: [
    'CREATE TABLE t (id INTEGER PRIMARY KEY, v VARCHAR(20), w TEXT)',
    "INSERT INTO t VALUES (1, 'it''s', 'a')",
  ],
  control: [
    'CREATE TABLE t (id INTEGER PRIMARY KEY, v VARCHAR(20), w TEXT)',
    "INSERT INTO t VALUES (1, 'a', 'it''s')",
  ],
} satisfies Trigger
