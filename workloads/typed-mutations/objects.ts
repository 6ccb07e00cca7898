import {
  type Dice,
  type ErrorClass,
  freshNumber,
  reach,
  sessionsIn,
  statement,
} from '../../src/building-blocks.js'
import { ORDERED } from '../plan-state.js'
import type { Language } from './language.js'
import { type MutationPlanState, say } from './world.js'

/** One statement of a script, and the error that it must give. */
type Line = string | readonly [sql: string, expect: ErrorClass]

type Script = (n: number, language: Language) => readonly Line[]

/** `n` is a number that no other name has. The key is counted in reports. */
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
    // PostgreSQL replaces a view only by one that has its columns.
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
    // DuckDB compares the value as a text, unless its type is named.
    `UPDATE o${n} SET e = 'middle' WHERE e > 'middle'${isShared ? `::e${n}` : ''}`,
    `SELECT k, e FROM o${n} ${byAll(2)}`,
    `DROP TABLE o${n}`,
    `DROP TYPE e${n}`,
  ],
  'unique-index': (n, { byAll }) => [
    `CREATE TABLE o${n} (k INTEGER, v VARCHAR)`,
    `INSERT INTO o${n} VALUES (1, 'a'), (2, 'b')`,
    `CREATE UNIQUE INDEX x${n} ON o${n} (v)`,
    [`INSERT INTO o${n} VALUES (3, 'c'), (4, 'a')`, 'constraint'],
    `SELECT k, v FROM o${n} ${byAll(2)}`,
    `DROP INDEX x${n}`,
    `INSERT INTO o${n} VALUES (3, 'c'), (4, 'a')`,
    `SELECT k, v FROM o${n} ${byAll(2)}`,
    [`CREATE UNIQUE INDEX x${n} ON o${n} (v)`, 'constraint'],
  ],
  'generated-column': (n) => [
    `CREATE TABLE o${n} (a INTEGER CHECK (a < 100), b INTEGER GENERATED ALWAYS AS (a * 2) VIRTUAL)`,
    `INSERT INTO o${n} (a) VALUES (1), (2), (NULL)`,
    [`INSERT INTO o${n} (a) VALUES (3), (100)`, 'constraint'],
    `UPDATE o${n} SET a = a + 10 WHERE b = 4`,
    `SELECT a, b FROM o${n} ORDER BY ALL`,
  ],
  'foreign-key': (n, { byAll }) => [
    `CREATE TABLE o${n} (k INTEGER PRIMARY KEY)`,
    `CREATE TABLE c${n} (k INTEGER, o INTEGER REFERENCES o${n} (k))`,
    `INSERT INTO o${n} VALUES (1), (2), (3)`,
    `INSERT INTO c${n} VALUES (10, 1), (20, 2), (30, NULL)`,
    [`INSERT INTO c${n} VALUES (40, 3), (50, 4)`, 'constraint'],
    [`DELETE FROM o${n} WHERE k = 1`, 'constraint'],
    `DELETE FROM c${n} WHERE o = 1`,
    `DELETE FROM o${n} WHERE k IN (1, 3)`,
    `SELECT o.k, c.k FROM o${n} AS o LEFT JOIN c${n} AS c ON c.o = o.k ${byAll(2)}`,
  ],
  'column-changed': (n, { inColumn, byAll, numbers }) => [
    `CREATE TABLE o${n} AS SELECT i::INTEGER AS a, i::VARCHAR AS b FROM ${numbers(0, 4)}`,
    `ALTER TABLE o${n} ALTER COLUMN b TYPE BIGINT USING b::BIGINT * 1000`,
    `ALTER TABLE o${n} ALTER COLUMN a SET DEFAULT 9`,
    `INSERT INTO o${n} (b) VALUES (7)`,
    `ALTER TABLE o${n} ALTER COLUMN a DROP DEFAULT`,
    `INSERT INTO o${n} (b) VALUES (8)`,
    [`ALTER TABLE o${n} ALTER COLUMN a SET NOT NULL`, 'constraint'],
    `DELETE FROM o${n} WHERE a IS NULL`,
    // Not `a`: DuckDB still sees its deleted NULL while any client has an older transaction open.
    `ALTER TABLE o${n} ALTER COLUMN b SET NOT NULL`,
    [`INSERT INTO o${n} (a) VALUES (8)`, 'constraint'],
    `ALTER TABLE o${n} ALTER COLUMN b DROP NOT NULL`,
    `ALTER TABLE o${n} ADD COLUMN IF NOT EXISTS b ${inColumn('DOUBLE')}`,
    `ALTER TABLE o${n} RENAME TO oo${n}`,
    `SELECT a, b FROM oo${n} ${byAll(2)}`,
  ],
  'table-replaced': (n, { isShared, byAll, numbers }) => [
    `CREATE TABLE o${n} (k INTEGER)`,
    `INSERT INTO o${n} VALUES (1)`,
    `CREATE TABLE IF NOT EXISTS o${n} AS SELECT 'not this' AS v`,
    `SELECT * FROM o${n}`,
    ...(isShared ? [`DROP TABLE o${n}`] : []),
    `CREATE ${isShared ? '' : 'OR REPLACE '}TABLE o${n} AS SELECT i AS k, ${isShared ? 'i + 1' : '[i, i + 1]'} AS l FROM ${numbers(0, 3)}`,
    `COMMENT ON TABLE o${n} IS 'made twice'`,
    `COMMENT ON COLUMN o${n}.l IS 'a list'`,
    `SELECT k, l FROM o${n} ${byAll(2)}`,
    `DROP TABLE o${n}`,
    `DROP TABLE IF EXISTS o${n}`,
    [`DROP TABLE o${n}`, 'catalog'],
  ],
}

const OBJECT_FEATURES: readonly string[] = Object.keys(SCRIPTS)

/** Before version 18, PostgreSQL has no virtual columns. */
const ONLY_DUCKDB = new Set(['macro', 'generated-column'])

const WITH_CONSTRAINTS = new Set(['unique-index', 'foreign-key', 'generated-column'])

function scriptsFor({ language }: MutationPlanState): readonly string[] {
  return OBJECT_FEATURES.filter(
    (feature) =>
      !(language.isShared && ONLY_DUCKDB.has(feature)) &&
      (language.hasKeys || !WITH_CONSTRAINTS.has(feature)),
  )
}

/** Creates an object of any kind, uses, changes and drops it. Later statements may read in another session. */
export function workWithObject(world: MutationPlanState, dice: Dice): void {
  const idle = sessionsIn(world.script, 'idle').map(({ name }) => name)
  const [first] = idle
  if (first === undefined) return
  const writer = dice.pick(idle)
  const feature = dice.pick(scriptsFor(world))
  reach(world, feature)
  for (const line of SCRIPTS[feature]?.(freshNumber(world), world.language) ?? []) {
    const [sql, expect] = typeof line === 'string' ? [line, 'ok' as const] : line
    const isRead = sql.startsWith('SELECT')
    const session = isRead && dice.chance(1, 2) ? dice.pick(idle) : writer
    say(world, session, statement(sql, isRead ? { compare: ORDERED } : { expect }))
  }
}
