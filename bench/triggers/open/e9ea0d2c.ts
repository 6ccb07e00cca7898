import type { Trigger } from '../trigger.js'

function isUtf8(blob: string): boolean {
  try {
    decodeURIComponent(blob.replaceAll('%', '%25').replaceAll('\\x', '%'))
    return true
  } catch {
    return false
  }
}

export default {
  source: 'https://github.com/github/gh-ost/commit/a3d0115586f6ea5fc57fe21b8543e62560e837db',
  summary:
    'A written row, or the key of a deleted row, has a BLOB whose bytes are not valid UTF-8.',
  matches: ({ kind, outcome, after, added, removed }) => {
    if (outcome !== 'committed' || !after || after.database === 'temp') return false
    return (
      kind !== 'ALTER' &&
      after.columns.some(({ name, type }) => {
        if (type !== 'BLOB') return false
        const rows = after.primaryKey.includes(name) ? [...added, ...removed] : added
        return rows.some((row) => !isUtf8(row[name] ?? ''))
      })
    )
  },
  witness: [
    'CREATE TABLE t (id INTEGER PRIMARY KEY, v BLOB)',
    "INSERT INTO t VALUES (1, '\\xC3\\x28')",
  ],
  control: [
    'CREATE TABLE t (id INTEGER PRIMARY KEY, v BLOB)',
    "INSERT INTO t VALUES (1, '\\xC3\\xA9')",
  ],
} satisfies Trigger
