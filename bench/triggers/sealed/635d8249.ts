import type { Executed, Trigger } from '../trigger.js'

const isWrite = ({ kind, outcome, rowCount, after }: Executed): boolean =>
  outcome === 'committed' &&
  rowCount > 0 &&
  after !== undefined &&
  ['INSERT', 'UPDATE', 'DELETE', 'MERGE'].includes(kind)

const listColumns = ({ after }: Executed): string =>
  JSON.stringify(after?.columns.map(({ name }) => name))

export default {
  source:
    'https://github.com/2ndQuadrant/pglogical/commit/95f54cbae205c9b9355f8aa62f73a801d4fb2a9b',
  summary: 'A table is written after its column list has changed since an earlier write to it.',
  matches: (statement, past) => {
    if (!isWrite(statement) || statement.after?.database === 'temp') return false
    const previous = past.onTable.findLast(isWrite)
    return previous !== undefined && listColumns(previous) !== listColumns(statement)
  },
  witness: [
    'CREATE TABLE t (id INTEGER PRIMARY KEY, v VARCHAR)',
    "INSERT INTO t VALUES (1, 'a')",
    'ALTER TABLE t ADD COLUMN n INTEGER',
    "INSERT INTO t VALUES (2, 'b', 3)",
  ],
  control: [
    'CREATE TABLE t (id INTEGER PRIMARY KEY, v VARCHAR)',
    'ALTER TABLE t ADD COLUMN n INTEGER',
    "INSERT INTO t VALUES (1, 'a', 3)",
    "INSERT INTO t VALUES (2, 'b', 3)",
  ],
} satisfies Trigger
