import type { Executed, Trigger } from '../trigger.js'

const isCommit = ({ kind, outcome }: Executed): boolean =>
  outcome === 'committed' && (kind === 'COMMIT' || kind === 'END')

const isWrite = ({ outcome, rowCount, after }: Executed): boolean =>
  outcome === 'committed' && rowCount > 0 && after !== undefined && after.database !== 'temp'

export default {
  source: 'https://github.com/dimitri/pgcopydb/commit/ae18835f45294c7060b839743e3252bf68c099dc',
  summary:
    'A transaction commits after another one that began to write later than it did has committed.',
  matches: (statement, { all, inTransaction }) => {
    if (!isCommit(statement)) return false
    const first = inTransaction.find(isWrite)
    if (!first) return false
    const start = all.lastIndexOf(first)
    // Whether the transaction that ends at `end` made its first write after `start`.
    const isInside = (end: number, session: number): boolean => {
      let hasWritten = false
      for (let at = end - 1; at >= 0; at--) {
        const one = all[at]
        if (one?.session !== session) continue
        if (!one.isInTransaction) break
        if (!isWrite(one)) continue
        if (at < start) return false
        hasWritten = true
      }
      return hasWritten
    }
    return all
      .slice(start)
      .some(
        (one, at) =>
          one.session !== statement.session &&
          (one.isInTransaction ? isCommit(one) && isInside(start + at, one.session) : isWrite(one)),
      )
  },
  witness: [
    'CREATE TABLE t (id INTEGER PRIMARY KEY, v VARCHAR)',
    'BEGIN',
    "INSERT INTO t VALUES (1, 'a')",
    '2: BEGIN',
    "2: INSERT INTO t VALUES (2, 'b')",
    '2: COMMIT',
    'COMMIT',
  ],
  control: [
    'CREATE TABLE t (id INTEGER PRIMARY KEY, v VARCHAR)',
    'BEGIN',
    "INSERT INTO t VALUES (1, 'a')",
    '2: BEGIN',
    "2: INSERT INTO t VALUES (2, 'b')",
    'COMMIT',
    '2: COMMIT',
  ],
} satisfies Trigger
