import type { Executed, Trigger } from '../trigger.js'

const VOLATILE = /^(?!').*\b(?:random|gen_random_uuid|uuid\w*)"?\(/is

const countInserted = ({ kind, words, rowCount, added, removed }: Executed): number => {
  if (kind !== 'INSERT') return 0
  return /\bOR REPLACE\b|\bDO UPDATE\b/.test(words) ? added.length - removed.length : rowCount
}

export default {
  source:
    'https://github.com/2ndQuadrant/pglogical/commit/c34d52f7a962d10a7c1a14a065bd0e719632a564',
  summary:
    'A transaction inserts nine or more rows in succession into one table without volatile defaults.',
  matches: (statement, past) => {
    const { kind, outcome, after, rowCount } = statement
    if (kind !== 'INSERT' || rowCount === 0) return false
    if (outcome !== 'committed' || !after || after.database === 'temp') return false
    if (after.columns.some((one) => VOLATILE.test(one.default ?? ''))) return false
    let count = countInserted(statement)
    if (count === 0) return false
    for (let at = past.inTransaction.length - 1; at >= 0 && count < 9; at--) {
      const one = past.inTransaction[at]
      if (!one?.after || one.rowCount === 0 || one.after.database === 'temp') continue
      if (one.after.name !== after.name || one.after.schema !== after.schema) break
      if (countInserted(one) === 0) break
      count += countInserted(one)
    }
    return count >= 9
  },
  witness: [
    'CREATE TABLE t (id INTEGER PRIMARY KEY, v VARCHAR)',
    'BEGIN',
    "INSERT INTO t SELECT range, 'a' FROM range(5)",
    "INSERT INTO t SELECT range, 'a' FROM range(5, 10)",
    'COMMIT',
  ],
  control: [
    'CREATE TABLE t (id INTEGER PRIMARY KEY, v VARCHAR)',
    "INSERT INTO t SELECT range, 'a' FROM range(5)",
    "INSERT INTO t SELECT range, 'a' FROM range(5, 10)",
  ],
} satisfies Trigger
