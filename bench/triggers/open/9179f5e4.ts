import type { Trigger } from '../trigger.js'

export default {
  source: 'https://github.com/xataio/pgstream/commit/b7574e8e7cf4a21657ae339c10988f9af103f6d9',
  summary:
    'A geometry, a struct or a list of enum values is stored in a table that has no enum or TIMETZ column.',
  matches: ({ outcome, after, added }) => {
    if (added.length === 0) return false
    if (outcome !== 'committed' || !after || after.database === 'temp') return false
    // Such a column already made the copy use the text format, which was right.
    if (after.columns.some(({ type }) => /^(?:ENUM\(.*\)|TIME WITH TIME ZONE)$/s.test(type)))
      return false
    return after.columns.some(
      ({ name, type }) =>
        /^(?:GEOMETRY|STRUCT\(|ENUM\(.*\]$)/s.test(type) && added.some((row) => row[name] != null),
    )
  },
  witness: [
    'CREATE TABLE t (id INTEGER PRIMARY KEY, g GEOMETRY)',
    "INSERT INTO t VALUES (1, 'POINT(1 2)')",
  ],
  control: [
    'CREATE TABLE t (id INTEGER PRIMARY KEY, g VARCHAR)',
    "INSERT INTO t VALUES (1, 'POINT(1 2)')",
  ],
} satisfies Trigger
