import { type Capability, type Statement, statement } from '../../src/building-blocks.js'
import { ORDERED } from '../plan-state.js'

/**
 * A short scenario that creates an object, uses it, and may drop it. `n` is a number that makes its
 * names unique.
 */
export interface Situation {
  readonly needs?: readonly Capability[]
  readonly lines: (n: number) => readonly (string | Statement)[]
}

/** A read that must run in the scenario's own session. A plain SELECT string may run in any session. */
const ownSessionRead = (sql: string) => statement(sql, { compare: ORDERED })

/** Scenarios for session state (prepared statements, variables) and for introspection (EXPLAIN, DESCRIBE). */
export const SESSION_SCENARIOS = {
  'prepare-in-sql': {
    lines: (n) => [
      `CREATE TABLE t${n} AS SELECT i AS k, i * 2 AS v FROM range(5) AS r(i)`,
      `PREPARE p${n} AS SELECT k, v FROM t${n} WHERE k >= $1 ORDER BY ALL`,
      ownSessionRead(`EXECUTE p${n}(3)`),
      `PREPARE w${n} AS INSERT INTO t${n} VALUES ($key, $value)`,
      `EXECUTE w${n}(key := 7, value := 8)`,
      ownSessionRead(`EXECUTE p${n}(4)`),
      `DEALLOCATE w${n}`,
      statement(`EXECUTE w${n}(key := 9, value := 9)`, { expect: 'binder' }),
      `SELECT k, v FROM t${n} ORDER BY ALL`,
    ],
  },
  'prepare-other-types': {
    lines: (n) => [
      `PREPARE p${n} AS SELECT $1 AS x, typeof($1) AS t`,
      ownSessionRead(`EXECUTE p${n}(1)`),
      ownSessionRead(`EXECUTE p${n}('one')`),
      ownSessionRead(`EXECUTE p${n}(DATE '2024-02-29')`),
      `DEALLOCATE PREPARE p${n}`,
    ],
  },
  variables: {
    lines: (n) => [
      `SET VARIABLE v${n} = 3`,
      ownSessionRead(`SELECT getvariable('v${n}') + 1 AS x`),
      `SET VARIABLE v${n} = (SELECT list(i ORDER BY i) FROM range(3) AS r(i))`,
      ownSessionRead(`SELECT i FROM range(9) AS r(i) WHERE i IN getvariable('v${n}') ORDER BY ALL`),
      `RESET VARIABLE v${n}`,
      ownSessionRead(`SELECT getvariable('v${n}') AS x`),
    ],
  },
  'explained-changes': {
    lines: (n) => [
      `CREATE TABLE t${n} AS SELECT i AS k FROM range(3) AS r(i)`,
      statement(`EXPLAIN INSERT INTO t${n} VALUES (7)`),
      statement(`EXPLAIN DELETE FROM t${n}`),
      `SELECT k FROM t${n} ORDER BY ALL`,
      statement(`EXPLAIN ANALYZE DELETE FROM t${n} WHERE k = 1`),
      `SELECT k FROM t${n} ORDER BY ALL`,
    ],
  },
  'described-table': {
    lines: (n) => [
      `CREATE TABLE t${n} (k INTEGER PRIMARY KEY, "Two Words" DECIMAL(9, 2) DEFAULT 1.5, v VARCHAR NOT NULL)`,
      `INSERT INTO t${n} (k, v) VALUES (1, 'a'), (2, 'b')`,
      ownSessionRead(`DESCRIBE t${n}`),
      ownSessionRead(`SHOW t${n}`),
      ownSessionRead(`SELECT column_name, column_type, min, max, count FROM (SUMMARIZE t${n})`),
      ownSessionRead(`SELECT column_name, "null" FROM (DESCRIBE t${n}) ORDER BY ALL`),
    ],
  },
} satisfies Readonly<Record<string, Situation>>
