import type { Trigger } from '../trigger.js'

export default {
  source: 'https://github.com/github/gh-ost/commit/0fe11907b4a6e9f3ed69e5471fc2bb19f6fe20ab',
  summary:
    'A row is updated in a table that has no primary key and whose unique index includes a generated column.',
  matches: ({ kind, outcome, after, added, removed }) => {
    if (outcome !== 'committed' || !after || after.database === 'temp') return false
    if (kind === 'ALTER' || kind === 'CREATE' || added.length === 0 || removed.length === 0)
      return false
    return (
      after.primaryKey.length === 0 &&
      after.indexes.some((index) => {
        const list = /^CREATE UNIQUE INDEX (?:[^"(]|"[^"]*")*\((.*)\)/s.exec(index)?.[1] ?? ''
        const names = (list.match(/(?:"[^"]*")+|[^\s,()"]+/g) ?? []).map((one) =>
          one.replace(/^"|"$/g, '').replaceAll('""', '"').toLowerCase(),
        )
        return after.columns.some(
          ({ name, isGenerated }) => isGenerated && names.includes(name.toLowerCase()),
        )
      })
    )
  },
  witness: [
    'CREATE TABLE t (a INTEGER, v INTEGER, g INTEGER GENERATED ALWAYS AS (a + 1))',
    'CREATE UNIQUE INDEX i ON t (g)',
    'INSERT INTO t VALUES (1, 1)',
    'UPDATE t SET v = 2',
  ],
  control: [
    'CREATE TABLE t (a INTEGER, v INTEGER, g INTEGER GENERATED ALWAYS AS (a + 1))',
    'CREATE UNIQUE INDEX i ON t (a)',
    'INSERT INTO t VALUES (1, 1)',
    'UPDATE t SET v = 2',
  ],
} satisfies Trigger
