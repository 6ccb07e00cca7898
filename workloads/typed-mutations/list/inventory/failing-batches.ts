import { type Entry, type Family, listEntries } from '../../../../src/building-blocks.js'
import { DUCKDB, expectError } from '../writes.js'

/** The first statement of a batch. A server may choose how to run the whole batch by it. */
interface First extends Entry {
  readonly sql: string
  readonly before?: string
  readonly after?: readonly string[]
}

const FIRSTS = listEntries<First>({
  SELECT: { sql: 'SELECT 1 AS i' },
  WITH: { sql: 'WITH c AS (SELECT 1 AS i) SELECT i FROM c' },
  INSERT: { sql: 'INSERT INTO t# VALUES (2)' },
  UPDATE: { sql: 'UPDATE t# SET k = 2' },
  DELETE: { sql: 'DELETE FROM t#' },
  CREATE: { sql: 'CREATE VIEW v# AS SELECT 1 AS i' },
  ALTER: { sql: 'ALTER TABLE t# ALTER COLUMN k SET DEFAULT 2' },
  DROP: { sql: 'DROP VIEW IF EXISTS v#' },
  SET: { sql: "SET TimeZone = 'UTC'" },
  BEGIN: { needs: ['transactions'], sql: 'BEGIN', after: ['ROLLBACK', 'SELECT k FROM t#'] },
  COMMIT: { needs: ['transactions'], before: 'BEGIN', sql: 'COMMIT' },
  ROLLBACK: { needs: ['transactions'], before: 'BEGIN', sql: 'ROLLBACK' },
})

const REST =
  "INSERT INTO t# SELECT CAST(x AS INTEGER) FROM (VALUES ('no')) AS f(x); INSERT INTO t# VALUES (3)"

/** The error of a later statement must reach the client, and end the batch. */
export function listFailingBatches(): Family {
  const combinations = FIRSTS.map(({ name, needs = [], sql, before = [], after = [] }) => ({
    parts: [{ name: `a failure after ${name}`, needs: [...DUCKDB, ...needs] }],
    write: () => ({
      lines: [
        'CREATE TABLE t# AS SELECT 1 AS k',
        before,
        expectError('conversion', `${sql}; ${REST}`),
        after,
      ].flat(),
    }),
  }))
  return { name: 'failing batches', combinations, isInventory: true }
}
