import {
  anySession,
  type Dice,
  defineWorkload,
  freshNumber,
  planFrom,
  reach,
  send,
  statement,
  story,
} from '../../src/building-blocks.js'
import { listWorkloadFeatures } from '../features.js'
import { createPlanState, ORDERED, type PlanState } from '../plan-state.js'
import { SESSION_SCENARIOS, type Situation } from './session-scenarios.js'

const CHANGES = {
  'insert-alias': {
    lines: (n) => [
      `CREATE TABLE t${n} (k INTEGER PRIMARY KEY, v VARCHAR DEFAULT 'none', q INTEGER)`,
      `INSERT INTO t${n} AS old (k, q) VALUES (1, 5), (2, 6)`,
      `INSERT INTO t${n} AS old (k) VALUES (1), (3) ON CONFLICT (k) DO UPDATE SET q = old.q + 10`,
      `INSERT INTO t${n} BY POSITION SELECT 4, 'four', 7`,
      `INSERT INTO t${n} BY NAME SELECT 8 AS q, 5 AS k`,
      `WITH new AS (SELECT 6 AS k) INSERT INTO t${n} (k) SELECT k FROM new`,
      `SELECT k, v, q FROM t${n} ORDER BY ALL`,
    ],
  },
  'update-tuple': {
    lines: (n) => [
      `CREATE TABLE t${n} AS SELECT i AS k, i * 2 AS a, i * 3 AS b FROM range(4) AS r(i)`,
      `UPDATE t${n} SET (a, b) = (b, a) WHERE k > 1`,
      `UPDATE t${n} AS u SET (a, b) = ROW(u.k, 0) WHERE u.k = 1`,
      `DELETE FROM t${n} AS d USING range(3) AS r(i), range(1) AS s(j) WHERE d.k = r.i AND d.k = s.j`,
      `SELECT k, a, b FROM t${n} ORDER BY ALL`,
    ],
  },
  'copy-options': {
    needs: ['copy-from-stdin'],
    lines: (n) => [
      `CREATE TABLE t${n} (a INTEGER, b VARCHAR, c VARCHAR)`,
      statement(
        `COPY t${n} FROM STDIN DELIMITER AS ';' NULL AS 'none' CSV HEADER QUOTE AS '''' ESCAPE AS '!' FORCE NOT NULL c`,
        { copyData: { text: "a;b;c\n1;none;none\n2;'x;!'y';z\n" }, expect: 'ok' },
      ),
      `SELECT a, b, c FROM t${n} ORDER BY ALL`,
    ],
  },
} satisfies Readonly<Record<string, Situation>>

const DEFINITIONS = {
  'named-constraints': {
    lines: (n) => [
      `CREATE TABLE t${n} (a INTEGER CONSTRAINT positive CHECK (a > 0), b VARCHAR COLLATE NOCASE, c INTEGER USING COMPRESSION rle, CONSTRAINT key_${n} PRIMARY KEY (a), UNIQUE (c), CHECK (c > a))`,
      `INSERT INTO t${n} VALUES (1, 'b', 2), (2, 'B', 3), (3, 'a', 4)`,
      statement(`INSERT INTO t${n} VALUES (4, 'c', 4)`, { expect: 'constraint' }),
      statement(`INSERT INTO t${n} VALUES (5, 'c', 5)`, { expect: 'constraint' }),
      `SELECT a, c FROM t${n} WHERE b = 'b' ORDER BY ALL`,
    ],
  },
  'foreign-key-actions': {
    lines: (n) => [
      `CREATE TABLE t${n} (k INTEGER PRIMARY KEY)`,
      `CREATE TABLE c${n} (a INTEGER REFERENCES t${n} (k) ON UPDATE RESTRICT ON DELETE NO ACTION, b INTEGER, FOREIGN KEY (b) REFERENCES t${n} (k))`,
      `INSERT INTO t${n} VALUES (1), (2), (3)`,
      `INSERT INTO c${n} VALUES (1, 2)`,
      statement(`DELETE FROM t${n} WHERE k = 2`, { expect: 'constraint' }),
      `DELETE FROM t${n} WHERE k = 3`,
      `SELECT k FROM t${n} ORDER BY ALL`,
    ],
  },
  'table-as': {
    lines: (n) => [
      `CREATE TABLE t${n} (a, b) AS SELECT 1, 'x' WITH DATA`,
      `CREATE TABLE e${n} AS SELECT a FROM t${n} WITH NO DATA`,
      `CREATE TABLE p${n} (a INTEGER) ON COMMIT PRESERVE ROWS`,
      `INSERT INTO e${n} SELECT a + 1 FROM t${n}`,
      `SELECT t.a, t.b, e.a FROM t${n} AS t, e${n} AS e ORDER BY ALL`,
    ],
  },
  'sequence-options': {
    lines: (n) => [
      `CREATE SEQUENCE q${n} INCREMENT BY 2 MINVALUE 1 MAXVALUE 5 START WITH 3 CYCLE`,
      `CREATE SEQUENCE r${n} NO MINVALUE NO MAXVALUE NO CYCLE`,
      `CREATE TABLE t${n} (a BIGINT DEFAULT nextval('q${n}'), b INTEGER)`,
      `COMMENT ON SEQUENCE q${n} IS 'it cycles'`,
      `INSERT INTO t${n} (b) VALUES (1)`,
      `INSERT INTO t${n} (b) VALUES (2)`,
      `INSERT INTO t${n} (b) VALUES (3)`,
      `SELECT a, b FROM t${n} ORDER BY ALL`,
      `DROP TABLE t${n} CASCADE`,
      `DROP SEQUENCE IF EXISTS q${n} RESTRICT`,
    ],
  },
  'enum-of-query': {
    lines: (n) => [
      `CREATE TABLE t${n} AS SELECT unnest(['low', 'high']) AS v`,
      `CREATE TYPE e${n} AS ENUM (SELECT v FROM t${n} ORDER BY v DESC)`,
      `CREATE TYPE s${n} AS STRUCT(a INTEGER, b VARCHAR)`,
      `COMMENT ON TYPE e${n} IS 'from a table'`,
      `SELECT v::e${n} AS e FROM t${n} ORDER BY e`,
      `SELECT {'a': 1, 'b': 'x'}::s${n} AS s`,
      `DROP TYPE s${n} CASCADE`,
    ],
  },
  'index-forms': {
    lines: (n) => [
      `CREATE TABLE t${n} AS SELECT i AS k, i % 3 AS g FROM range(9) AS r(i)`,
      `CREATE INDEX IF NOT EXISTS x${n} ON t${n} USING ART (k)`,
      `CREATE UNIQUE INDEX y${n} ON t${n} (g, k DESC)`,
      `CREATE INDEX z${n} ON t${n} ((k + g)) WITH (a = 1)`,
      `COMMENT ON INDEX x${n} IS 'by key'`,
      `DELETE FROM t${n} WHERE k = 4`,
      `SELECT k, g FROM t${n} WHERE k IN (3, 4, 5) ORDER BY ALL`,
      `DROP INDEX x${n}`,
    ],
  },
  'view-forms': {
    lines: (n) => [
      `CREATE RECURSIVE VIEW v${n} (i) AS SELECT 1 UNION ALL SELECT i + 1 FROM v${n} WHERE i < 4`,
      `COMMENT ON VIEW v${n} IS 'counts'`,
      `SELECT i FROM v${n} ORDER BY ALL`,
      `DROP VIEW v${n} CASCADE`,
    ],
  },
  'macro-forms': {
    lines: (n) => [
      `CREATE MACRO m${n}(a) AS a * 2, (a, b) AS a + b`,
      `CREATE FUNCTION f${n}(least_ INTEGER) AS TABLE SELECT i FROM range(6) AS r(i) WHERE i >= least_`,
      `COMMENT ON MACRO m${n} IS 'of one or two'`,
      `COMMENT ON FUNCTION m${n} IS 'another comment'`,
      `COMMENT ON MACRO TABLE f${n} IS NULL`,
      `SELECT m${n}(3) AS x, m${n}(3, 4) AS y`,
      `SELECT i FROM f${n}(4) ORDER BY ALL`,
      `DROP FUNCTION m${n}`,
    ],
  },
  'schema-dropped': {
    lines: (n) => [
      `CREATE SCHEMA IF NOT EXISTS "\${schema:${n}}"`,
      `CREATE TABLE "\${schema:${n}}".t AS SELECT 1 AS a`,
      statement(`DROP SCHEMA "\${schema:${n}}" RESTRICT`, { expect: 'dependency' }),
      `SELECT a FROM "\${schema:${n}}".t ORDER BY ALL`,
      `DROP SCHEMA "\${schema:${n}}" CASCADE`,
    ],
  },
  'database-copied': {
    needs: ['attach-memory'],
    lines: (n) => [
      `ATTACH DATABASE ':memory:' AS \${db:a${n}}`,
      `CREATE TABLE \${db:a${n}}.t AS SELECT i FROM range(3) AS r(i)`,
      `ATTACH ':memory:' AS \${db:b${n}}`,
      `COPY FROM DATABASE \${db:a${n}} TO \${db:b${n}} (SCHEMA)`,
      `COPY FROM DATABASE \${db:a${n}} TO \${db:b${n}} (DATA)`,
      `INSERT INTO \${db:b${n}}.t VALUES (7)`,
      `SELECT i FROM \${db:b${n}}.t ORDER BY ALL`,
      `DETACH DATABASE IF EXISTS \${db:a${n}}`,
      `DETACH \${db:b${n}}`,
    ],
  },
} satisfies Readonly<Record<string, Situation>>

const SITUATIONS: Readonly<Record<string, Situation>> = {
  ...CHANGES,
  ...DEFINITIONS,
  ...SESSION_SCENARIOS,
}

const LINES_MAX = 12

export const rareStatements = defineWorkload({
  name: 'rare-statements',
  summary: 'Statement forms that no other workload generates: DML, DDL and session state.',
  requires: [
    ...(['multi-session', 'schemas', 'transactions'] as const),
    ...(['on-conflict', 'duckdb-types', 'duckdb-catalog'] as const),
  ],
  features: listWorkloadFeatures('rare-statements'),
  plan: (context) =>
    story<PlanState>({
      begin: () => createPlanState(context, { a: 'leader', b: 'follower' }),
      intents: Object.entries(SITUATIONS).map(([feature, situation]) => ({
        weight: 1,
        act: (world, dice) => addScenario(world, { feature, situation }, dice),
      })),
      length: { min: 4, max: 8 },
      full: ({ script }) => script.steps.length >= context.maxSteps - LINES_MAX,
      end: ({ script }) => planFrom(script),
    }),
})

/** Adds a scenario. One session makes all changes, and either session may read. */
function addScenario(
  world: PlanState,
  { feature, situation }: { readonly feature: string; readonly situation: Situation },
  dice: Dice,
): void {
  const { script, context } = world
  if (!(situation.needs ?? []).every(context.supports)) return
  reach(world, feature)
  const writer = anySession(world, dice)
  for (const line of situation.lines(freshNumber(world))) {
    const isRead = typeof line === 'string' && line.startsWith('SELECT')
    const session = isRead ? anySession(world, dice) : writer
    const more = isRead ? { compare: ORDERED } : { expect: 'ok' as const }
    send(script, session, typeof line === 'string' ? statement(line, more) : line)
  }
}
