import {
  type Action,
  type ErrorClass,
  freshNumber,
  hasSideEffects,
  type Language,
  send,
  sessionsIn,
  statement,
  type Turn,
} from '../../src/building-blocks.js'
import { ORDERED } from '../plan-state.js'

/** One statement of a script, and the error that it must give. */
type Line = string | readonly [sql: string, expect: ErrorClass]

type Script = (n: number, language: Language) => readonly Line[]

/** Fixed scripts, keyed by the feature name that reports count. `n` is a unique suffix for object names. */
const SCRIPTS: Readonly<Record<string, Script>> = {
  sequence: (n, { byAll }) => [
    `CREATE SEQUENCE q${n} START 5 INCREMENT 3`,
    `CREATE TABLE o${n} (id BIGINT DEFAULT nextval('q${n}'), v VARCHAR)`,
    `INSERT INTO o${n} (v) VALUES ('a'), ('b'), ('c')`,
    `SELECT id, v FROM o${n} ${byAll(2)}`,
    [`DROP SEQUENCE q${n}`, 'dependency'],
    `DROP TABLE o${n}`,
    `DROP SEQUENCE q${n}`,
  ],
  'view-changed': (n, { isShared, byAll, numbers }) => [
    `CREATE TABLE o${n} AS SELECT i, i % 3 AS g FROM ${numbers(0, 7)}`,
    `CREATE VIEW v${n} AS SELECT g, count(*) AS c FROM o${n} GROUP BY g`,
    `SELECT g, c FROM v${n} ${byAll(2)}`,
    // PostgreSQL's CREATE OR REPLACE VIEW must keep the existing columns.
    ...(isShared ? [`DROP VIEW v${n}`] : []),
    `CREATE ${isShared ? '' : 'OR REPLACE '}VIEW v${n} (x) AS SELECT max(i) FROM o${n}`,
    `INSERT INTO o${n} VALUES (50, 1)`,
    `ALTER VIEW v${n} RENAME TO vv${n}`,
    `SELECT x FROM vv${n}`,
    `DROP VIEW vv${n}`,
  ],
  macro: (n) => [
    `CREATE MACRO m${n}(a, b := 2) AS a * b + 1`,
    `CREATE MACRO mt${n}(least_) AS TABLE SELECT i FROM range(6) AS r(i) WHERE i >= least_`,
    `SELECT m${n}(3) AS x, m${n}(3, b := 5) AS y`,
    `SELECT i FROM mt${n}(4) ORDER BY ALL`,
    `CREATE OR REPLACE MACRO m${n}(a) AS a || '!'`,
    `SELECT m${n}('x') AS x`,
    `DROP MACRO m${n}`,
    `DROP MACRO TABLE mt${n}`,
  ],
  'type-created': (n, { isShared, byAll }) => [
    `CREATE TYPE e${n} AS ENUM ('low', 'middle', 'high')`,
    `CREATE TABLE o${n} (k INTEGER, e e${n})`,
    `INSERT INTO o${n} VALUES (1, 'high'), (2, 'low'), (3, NULL)`,
    [`INSERT INTO o${n} VALUES (4, 'none')`, 'conversion'],
    // DuckDB compares the value as a string unless it is cast to the enum.
    `UPDATE o${n} SET e = 'middle' WHERE e > 'middle'${isShared ? `::e${n}` : ''}`,
    `SELECT k, e FROM o${n} ${byAll(2)}`,
    `DROP TABLE o${n}`,
    `DROP TYPE e${n}`,
  ],
  setval: (n) => [
    `CREATE SEQUENCE q${n}`,
    `SELECT setval('q${n}', ${n + 10}) AS x`,
    `CREATE TABLE o${n} AS SELECT nextval('q${n}') AS id`,
    `SELECT id FROM o${n}`,
  ],
}

const NEEDS: Readonly<Record<string, Action['needs']>> = { macro: ['duckdb'], setval: ['setval'] }

/** Creates, uses and drops an object other than a table. */
export const OBJECTS: readonly Action[] = Object.entries(SCRIPTS).map(([name, script]) => ({
  name,
  kind: 'ddl',
  weight: 1,
  needs: NEEDS[name] ?? [],
  run: (turn) => runScript(turn, name, script),
}))

function runScript({ world, session, dice }: Turn, name: string, script: Script): void {
  if (world.open.has(session) || world.script.features.has(name)) return
  const idle = sessionsIn(world.script, 'idle')
  for (const line of script(freshNumber(world), world.language)) {
    const [sql, expect] = typeof line === 'string' ? [line, 'ok' as const] : line
    if (sql.startsWith('SELECT') && !hasSideEffects(sql))
      send(world.script, dice.pick(idle).name, statement(sql, { compare: ORDERED }))
    else send(world.script, session, statement(sql, { expect }))
  }
}
