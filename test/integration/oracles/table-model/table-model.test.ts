import { expect, test } from 'vitest'
import { tableModel } from '../../../../oracles/table-model/table-model.js'
import { parseCase } from '../../../../src/cases/case-file.js'
import type { Outcome } from '../../../../src/core/outcome.js'
import type { Plan } from '../../../../src/core/plan.js'
import type { Prediction } from '../../../../src/core/prediction.js'
import { findFirstMismatch, tryPlan } from '../../../../src/execute/both-sides/trial.js'
import { absentTarget } from '../../../../src/targets/absent.js'
import { duckdb } from '../../../../src/targets/profile/duckdb.js'
import { type Lie, lyingTarget } from '../../../unit/runner/lying-target.js'
import { twoDuckDBs } from '../../../unit/runner/two-duckdbs.js'

const duckdbs = twoDuckDBs('model')

async function judged(plan: Plan, lie: Lie = () => undefined) {
  const sides = {
    reference: absentTarget,
    subject: lyingTarget(duckdbs.honest, lie),
    profile: duckdb,
  }
  const trial = await tryPlan(plan, sides, [tableModel], duckdbs.settings)
  const predictions = trial.evidence.subject.predictions?.get('table-model') ?? []
  return { mismatch: findFirstMismatch(trial)?.mismatch, predictions, trial }
}

const ofText = (text: string, lie?: Lie) => judged(parseCase(text, 'a.sql').plan, lie)

const unpredicted = (predictions: readonly Prediction[]) =>
  predictions.flatMap((one) => (one.kind === 'unpredicted' ? [one.because] : []))

const TABLES = `
CREATE TABLE t (k INTEGER PRIMARY KEY, v VARCHAR DEFAULT 'none', q INTEGER DEFAULT 7 CHECK (q < 1000));
INSERT INTO t VALUES (1, 'a', 1), (2, 'b', 2), (3, 'c', NULL);
CREATE TABLE s (k INTEGER, q INTEGER);
INSERT INTO s VALUES (2, 20), (3, 30), (4, 40);
`
const READ = '\nSELECT k, v, q FROM t ORDER BY k;'

const STATEMENTS = [
  'MERGE INTO s USING (VALUES (5, 2), (6, 9)) AS n(q, k) ON s.k = n.k WHEN MATCHED THEN UPDATE BY NAME WHEN NOT MATCHED THEN INSERT BY POSITION RETURNING k, q',
  'INSERT OR IGNORE INTO t (k, q) VALUES (1, 5), (1, 6), (9, 7), (9, 8)',
  "INSERT INTO t VALUES (4, DEFAULT, 1 + 1), (5, 'x', DEFAULT) RETURNING k, v, q",
  'INSERT INTO t (q, k) SELECT q, k + 10 FROM s WHERE q > 20 RETURNING *',
  'INSERT INTO t BY NAME SELECT q, k + 10 AS k FROM s',
  "INSERT OR IGNORE INTO t VALUES (1, 'x', 1), (9, 'y', 1)",
  'INSERT OR REPLACE INTO t (k, q) VALUES (1, 99), (9, 5)',
  'INSERT INTO t (k, q) SELECT k, q FROM s ON CONFLICT DO NOTHING RETURNING k',
  'INSERT INTO t (k, q) SELECT k, q FROM s ON CONFLICT (k) DO UPDATE SET q = t.q + excluded.q WHERE t.v > $$a$$',
  'INSERT INTO t VALUES (5, NULL, 1), (1, NULL, 1)',
  'INSERT INTO t VALUES (5, NULL, 1000)',
  "INSERT INTO t (k) VALUES ('x')",
  'UPDATE t SET q = DEFAULT, v = upper(v) WHERE q IS NULL OR k = 1 RETURNING k, q + 1 AS more',
  'UPDATE t AS u SET q = s.q + u.k FROM s WHERE s.k = u.k',
  'UPDATE t SET q = (SELECT max(q) FROM t) WHERE k IN (SELECT k FROM s)',
  'UPDATE t SET k = 2 WHERE k = 1',
  'DELETE FROM t USING s WHERE s.k = t.k AND s.q > 20',
  'DELETE FROM t WHERE q > 1 RETURNING v',
  'TRUNCATE t',
  'ALTER TABLE t ALTER k DROP NOT NULL; INSERT INTO t DEFAULT VALUES',
  'INSERT OR REPLACE INTO t BY NAME SELECT b AS q, a AS k FROM s AS n(a, b)',
  'CREATE UNIQUE INDEX i ON s ((k % 3)); INSERT INTO s VALUES (5, 1); DROP INDEX i; INSERT INTO s VALUES (5, 1)',
  'WITH c AS (SELECT k, q FROM s) UPDATE t SET q = c.q FROM c WHERE c.k = t.k; SELECT k, q FROM s',
  'INSERT INTO t AS x (k) VALUES (1) ON CONFLICT DO UPDATE SET q = x.q + 1',
  'MERGE INTO s USING (VALUES (2, 5), (9, 6)) AS n(k, q) USING (k) WHEN MATCHED THEN UPDATE SET * WHEN NOT MATCHED THEN INSERT RETURNING *, merge_action',
  'ALTER TABLE t RENAME q TO r; UPDATE t SET r = 1000; ALTER TABLE t RENAME r TO q',
  'CREATE TABLE d (a) AS FROM s WITH NO DATA; INSERT INTO d (a) VALUES (1); FROM d',
  'CREATE TABLE d (a INTEGER, b INTEGER AS (a + 1), c INTEGER AS (b * 2)); INSERT INTO d VALUES (1) RETURNING c',
  'CREATE UNIQUE INDEX i ON s (k DESC); INSERT INTO s VALUES (2, 1)',
  'UPDATE t SET (q, v) = (k + 1, DEFAULT) WHERE k > 1',
  'MERGE INTO t USING (VALUES (1, 5), (8, 6)) AS n(k, q) ON t.k = n.k WHEN MATCHED THEN UPDATE SET q = n.q',
  'ALTER TABLE s ADD PRIMARY KEY (k); INSERT INTO s VALUES (NULL, 1)',
  'CREATE UNIQUE INDEX i ON s (k); INSERT INTO s VALUES (2, 1); DROP INDEX i; INSERT INTO s VALUES (2, 1)',
  'CREATE TABLE d (a INTEGER DEFAULT 4 NOT NULL); INSERT INTO d DEFAULT VALUES RETURNING a',
  `MERGE INTO t USING s ON t.k = s.k WHEN MATCHED AND s.q > 20 THEN DELETE
   WHEN MATCHED THEN UPDATE SET q = s.q, v = DEFAULT WHEN NOT MATCHED THEN INSERT (k) VALUES (s.k)
   WHEN NOT MATCHED BY SOURCE THEN DELETE`,
  'UPDATE t SET (q, v) = ROW(k + 1, v || k)',
  'EXPLAIN DELETE FROM t; EXPLAIN ANALYZE DELETE FROM t WHERE k = 1',
  'PREPARE p AS SELECT k FROM t; EXECUTE p',
  "ATTACH ':memory:' AS ${db:x}; DETACH ${db:x}",
  'SET integer_division = true; SET integer_division = false; UPDATE t SET q = 7 / 2',
  'CREATE MACRO f(k, q := 2) AS k * q; CREATE MACRO g(a) AS f(a, q := a), (a, b) AS b; UPDATE t SET q = f(k + 1) + g(k) + g(0, q)',
  'CREATE MACRO f() AS 1; CREATE OR REPLACE MACRO f() AS 2; UPDATE t SET q = f()',
  'CREATE SCHEMA ${schema:x}; CREATE TABLE ${schema:x}.u AS FROM s; ALTER TABLE ${schema:x}.u RENAME TO w; DELETE FROM ${schema:x}.w WHERE w.k = 2; INSERT INTO t (k) SELECT q FROM ${schema:x}.w',
  'CREATE TABLE d (a INTEGER, b VARIANT); INSERT INTO d VALUES (1, 2); UPDATE d SET b = 3 WHERE a = 1',
  'CREATE TABLE d (a INTEGER, b DOUBLE DEFAULT random()); INSERT INTO d (a) VALUES (1); FROM d SELECT a; SELECT * FROM d',
  'COPY t (k, v) FROM STDIN;\n7\t\\N\n8\tx\n\\.\nSELECT 1',
]

test.each(STATEMENTS)('the model predicts the result of DuckDB: %s', async (sql) => {
  const { mismatch, predictions } = await ofText(`${TABLES}${sql};${READ}`)
  expect(unpredicted(predictions)).toEqual([])
  expect(mismatch).toBeUndefined()
})

test.each([
  "SELECT nextval('n')",
  "SET VARIABLE x = 5; UPDATE o SET a = getvariable('x')",
  'CREATE SEQUENCE IF NOT EXISTS n START 50',
  'BEGIN; DROP SEQUENCE n CASCADE; CREATE SEQUENCE n START 50; ROLLBACK',
  'CREATE MACRO one() AS 1; INSERT INTO o (a) VALUES (one()); SELECT id, a FROM o',
  'DROP SEQUENCE n CASCADE; CREATE TABLE IF NOT EXISTS o (id BIGINT, a INTEGER)',
  'CREATE TYPE y AS INTEGER; CREATE TYPE IF NOT EXISTS y AS DATE; CREATE OR REPLACE TABLE o (id BIGINT, a y)',
])('an object that the model loses track of affects only its own tables: %s', async (sql) => {
  const { mismatch, predictions } = await ofText(`${TABLES}
CREATE SEQUENCE n; CREATE TABLE o (id BIGINT DEFAULT nextval('n'), a INTEGER); INSERT INTO o (a) VALUES (0);
${sql}; INSERT INTO o (a) VALUES (2); SELECT id, a FROM o; DELETE FROM t WHERE k = 1;${READ}`)
  expect(mismatch).toBeUndefined()
  expect(predictions.slice(-2).map(({ kind }) => kind)).toEqual(['predicted', 'predicted'])
})

test.each([
  'FROM (DESCRIBE t)',
  'BEGIN; INSERT INTO t (k) VALUES (4); UPDATE t SET k = k + 1; ROLLBACK',
  "CREATE SEQUENCE n; CREATE TABLE d (a INTEGER, b INTEGER DEFAULT nextval('n')); INSERT INTO d (a) SELECT DISTINCT i FROM range(40) AS r(i); SELECT * FROM d",
  'ALTER TABLE t ALTER v TYPE VARCHAR USING random()',
  'PREPARE p AS DELETE FROM t; EXECUTE p',
  "COPY (SELECT 9, 'x', 9) TO '${dir:files}/t.csv'; COPY t FROM '${dir:files}/t.csv'",
  'SET integer_division = true; UPDATE t SET q = 7 / 2; SET integer_division = false',
  'CREATE MACRO f() AS 1; BEGIN; CREATE OR REPLACE MACRO f() AS 2; ROLLBACK; UPDATE t SET q = f()',
  'CREATE MACRO f(k) AS [4, 5, 6][k:3][1]; UPDATE t SET q = f(1)',
  'CREATE SCHEMA ${schema:x}; CREATE TABLE ${schema:x}.t AS FROM t; DELETE FROM ${schema:x}.t',
  'CREATE SCHEMA ${schema:x}; CREATE TABLE ${schema:x}.u AS FROM s; ALTER TABLE ${schema:x}.u RENAME TO t',
  'CREATE TABLE d (a INTEGER DEFAULT (random() * 900)); INSERT INTO d DEFAULT VALUES; UPDATE t SET q = (SELECT a FROM d)',
])('the model does not guess the rows after %s', async (sql) => {
  const { mismatch } = await ofText(`${TABLES}${sql};${READ}`)
  expect(mismatch).toBeUndefined()
})

test('an unknown column excuses no wrong value beside it', async () => {
  const read = 'SELECT k, v IS NULL AS n FROM t'
  const text = `${TABLES}UPDATE t SET v = random(); ${read}; DELETE FROM t WHERE k = 1; ${read} ORDER BY k;`
  const { mismatch, predictions } = await ofText(text)
  expect(mismatch).toBeUndefined()
  expect(predictions.slice(-2).map(({ kind }) => kind)).toEqual(['predicted', 'predicted'])
  const lie: Lie = (sql, one) =>
    sql.endsWith('ORDER BY k') && one.kind === 'rows'
      ? { ...one, rows: one.rows.map((row) => row.with(0, '2')) }
      : undefined
  expect((await ofText(text, lie)).mismatch?.mismatch).toBe('value')
})

test('the model follows definitions, sequences and generated columns', async () => {
  const { mismatch, predictions } = await ofText(`
CREATE SEQUENCE n START 5 INCREMENT 3 NO CYCLE;
CREATE TYPE mood AS ENUM ('low', 'high');
CREATE TABLE o (id BIGINT DEFAULT nextval('n'), m mood, a INTEGER, b INTEGER GENERATED ALWAYS AS (a * 2));
INSERT INTO o (m, a) VALUES ('low', 1), ('high', 2) RETURNING id, b;
UPDATE o SET a = a + 10 WHERE b = 4 RETURNING b;
ALTER TABLE o ADD COLUMN c INTEGER DEFAULT 3;
ALTER TABLE o RENAME COLUMN c TO d;
ALTER TABLE o DROP COLUMN m;
ALTER TABLE o RENAME TO p;
SELECT nextval('n') AS x, currval('n') AS y;
SELECT max(nextval('n')) AS x FROM range(3) AS r(i);
INSERT INTO p (a) VALUES (5);
SELECT id, a, b, d FROM p;
CREATE TABLE c (o INTEGER PRIMARY KEY);
CREATE TABLE e (o INTEGER REFERENCES c (o));
INSERT INTO c VALUES (1);
INSERT INTO e VALUES (2);
INSERT INTO e VALUES (1);
DELETE FROM c;
SELECT o FROM c;
CREATE TABLE w (v VARCHAR COLLATE "C" PRIMARY KEY);
INSERT INTO w VALUES ('a'), ('B');
SELECT v FROM w ORDER BY v;`)
  expect(unpredicted(predictions)).toEqual([])
  expect(mismatch).toBeUndefined()
})

test.each([
  'FROM t',
  'TABLE t',
  'SELECT t FROM t',
  'SELECT x FROM t AS x WHERE k = 1',
  'SELECT count(*) FROM t',
  'SELECT * FROM t NATURAL JOIN s',
  'WITH c AS (FROM s) SELECT t.v, c.q FROM t JOIN c USING (k) ORDER BY ALL LIMIT 1',
])('the model predicts the rows of a query on DuckDB: %s', async (sql) => {
  const { mismatch, predictions } = await ofText(`${TABLES}${sql}`)
  expect(predictions.at(-1)?.kind).toBe('predicted')
  expect(mismatch).toBeUndefined()
})

test('only plain reads of a large table are predicted', async () => {
  const { predictions } = await ofText(`CREATE TABLE t (i INTEGER);
INSERT INTO t SELECT * FROM range(600);
SELECT i FROM t ORDER BY i;
SELECT sum(i) FROM t;`)
  expect(predictions.map(({ kind }) => kind)).toEqual(['predicted', 'predicted', 'unpredicted'])
})

test('a transaction sees its snapshot and its own rows, and ROLLBACK removes them', async () => {
  const { mismatch, predictions } = await ofText(`${TABLES}
-- @session a
BEGIN;
SELECT k, v, q FROM t;
-- @session b
INSERT INTO t VALUES (8, 'b', 8);
-- @session a
INSERT INTO t VALUES (9, 'a', 9);
SELECT k, v, q FROM t;
COMMIT;
SELECT k, v, q FROM t;
BEGIN;
DELETE FROM t;
INSERT INTO t VALUES (1, 'again', 'x');
INSERT INTO t VALUES (1, 'again', 1);
ROLLBACK;${READ}`)
  expect(unpredicted(predictions)).toEqual([])
  expect(mismatch).toBeUndefined()
})

test('an unsupported statement is counted, and the model learns the rows from the next read', async () => {
  const { mismatch, predictions } = await ofText(`${TABLES}
INSERT INTO t (k) VALUES ((random() * 0)::INTEGER + 9);
UPDATE t SET q = 1;${READ}
UPDATE t SET q = 2;${READ}`)
  expect(mismatch).toBeUndefined()
  expect(unpredicted(predictions)).toEqual([
    'it calls a nondeterministic function',
    'the earlier contents of a table are unknown',
    'the earlier contents of a table are unknown',
  ])
})

test('the model follows struct fields, and learns the rows from the next read', async () => {
  const { mismatch, predictions } = await ofText(`CREATE TABLE n (l STRUCT(a INTEGER, b INTEGER)[]);
INSERT INTO n VALUES ([{a: 1, b: 2}]);
ALTER TABLE n ADD COLUMN l.element.c VARCHAR;
ALTER TABLE n DROP COLUMN l.element.a;
ALTER TABLE n RENAME COLUMN l.element.b TO d;
SELECT l FROM n;
DELETE FROM n WHERE l[1].d = 2 RETURNING l;`)
  expect(mismatch).toBeUndefined()
  expect(predictions.map(({ kind }) => kind)).toEqual(['predicted', 'unpredicted', 'predicted'])
})

test('a failed write excuses a conflict on its own table only', async () => {
  const text = `${TABLES}-- @session a
BEGIN;
UPDATE t SET k = 2 WHERE k = 1;
-- @session b
DELETE FROM t;
DELETE FROM s;`
  expect((await ofText(text)).mismatch).toBeUndefined()
  const conflict: Outcome = { kind: 'error', errorClass: 'transaction', message: 'Conflict' }
  const { mismatch } = await ofText(text, (sql) =>
    /^DELETE.*\bs$/.test(sql) ? conflict : undefined,
  )
  expect(mismatch?.mismatch).toBe('outcome')
})

test('nothing is predicted after a session changes its search path', async () => {
  const { mismatch, predictions } = await ofText(`${TABLES}CREATE SCHEMA \${schema:x};
USE \${schema:x};
CREATE TABLE t (k INTEGER);
INSERT INTO t VALUES (1);
SELECT k FROM t;`)
  expect(mismatch).toBeUndefined()
  expect(unpredicted(predictions)).toEqual(['a session has changed its settings'])
})

const oneMore = (outcome: Outcome): Outcome | undefined =>
  outcome.kind === 'done' && outcome.affected !== undefined
    ? { ...outcome, affected: outcome.affected + 1 }
    : undefined

test.each<readonly [string, string, Lie]>([
  [
    'affected-rows',
    'UPDATE t SET q = 1 WHERE k < 3',
    (sql, one) => (/^UPDATE/.test(sql) ? oneMore(one) : undefined),
  ],
  [
    'value',
    'UPDATE t SET q = 5 WHERE k = 1 RETURNING q',
    (sql, one) =>
      /^UPDATE/.test(sql) && one.kind === 'rows' ? { ...one, rows: [['1']] } : undefined,
  ],
  [
    'row-count',
    'DELETE FROM t WHERE k = 1',
    (sql, one) =>
      /^SELECT/.test(sql) && one.kind === 'rows'
        ? { ...one, rows: [...one.rows, ['1', 'a', '1']] }
        : undefined,
  ],
  [
    'outcome',
    "INSERT INTO t VALUES (1, 'twice', 1)",
    (_, one) => (one.kind === 'error' ? { kind: 'done', affected: 1 } : undefined),
  ],
])('a wrong result is found without a reference: %s', async (kind, sql, lie) => {
  const { mismatch } = await ofText(`${TABLES}${sql};${READ}`, lie)
  expect(mismatch?.mismatch).toBe(kind)
  expect(mismatch?.summary).not.toContain('reference')
})

test('the model reports a protocol violation with the expected behavior', async () => {
  const broken: Outcome = { kind: 'violation', what: 'a message has no place here', hex: '43' }
  const lie: Lie = (sql) => (sql.includes('random') ? broken : undefined)
  const { mismatch } = await ofText(`${TABLES}SELECT random();`, lie)
  expect(mismatch?.mismatch).toBe('protocol')
  expect(mismatch?.reference).toBe('an answer that keeps to the protocol')
})

test.each([
  ['random()', 'inconclusive'],
  ['0.5', 'agree'],
])('the model agrees only with writes that it has checked: %s', async (value, kind) => {
  const { trial } = await ofText(
    `CREATE TABLE r (x DOUBLE);\nINSERT INTO r VALUES (${value});\nFROM r;`,
  )
  expect(trial.verdicts.map(({ verdict }) => verdict.kind)).toEqual([kind])
})

const OLD_SNAPSHOT = 'BEGIN;\nSELECT k FROM t;\n-- @session b\n'

test.each([
  [
    'a key that another session has freed',
    `${OLD_SNAPSHOT}DELETE FROM t;\n-- @session a\nINSERT INTO t (k) VALUES (1);`,
    'INSERT INTO t (k, q) VALUES (9, 1000)',
  ],
  [
    'an insert by another session, which frees no key',
    `${OLD_SNAPSHOT}INSERT INTO t (k) VALUES (8);\n-- @session a`,
    'INSERT INTO t (k) VALUES (1)',
  ],
  [
    'a delete by another session, which frees only another key',
    `${OLD_SNAPSHOT}DELETE FROM t WHERE k = 2;\n-- @session a`,
    'INSERT INTO t (k) VALUES (1)',
  ],
  [
    'a delete by another session, which frees only the first of two keys',
    `${OLD_SNAPSHOT}DELETE FROM t WHERE k = 2;\n-- @session a`,
    'INSERT INTO t (k) VALUES (2), (1)',
  ],
  [
    'a delete by another session, which frees a key only once',
    `${OLD_SNAPSHOT}DELETE FROM t WHERE k = 2;\n-- @session a`,
    'INSERT INTO t (k) VALUES (2), (2)',
  ],
  [
    'a write to a table that another session renames',
    `${OLD_SNAPSHOT}ALTER TABLE s RENAME TO r;\n-- @session a\nINSERT INTO s VALUES (9, 9);\nCOMMIT;\nSELECT k FROM r;`,
    'INSERT INTO t (k) VALUES (2)',
  ],
  [
    'a MERGE that frees the key that it needs',
    `MERGE INTO t USING (VALUES (1)) AS n(k) ON t.k = n.k WHEN MATCHED THEN UPDATE SET k = 2
     WHEN NOT MATCHED BY SOURCE THEN DELETE;`,
    'MERGE INTO t USING (VALUES (1)) AS n(k) ON t.k = n.k WHEN MATCHED THEN UPDATE SET k = 3',
  ],
  [
    'an unused default of the wrong type',
    'ALTER TABLE t ALTER v TYPE DATE USING NULL;\nINSERT INTO t VALUES (9, NULL, 1);',
    'INSERT INTO t VALUES (9, NULL, 2)',
  ],
  [
    'a constant of the wrong type in an aborted transaction',
    'CREATE TABLE n (c STRUCT(f INTEGER));\nBEGIN;\nINSERT INTO n VALUES (0);\nINSERT INTO n VALUES (0);',
    'INSERT INTO t (k) VALUES (9)',
  ],
])('the model accepts %s, but not an invalid write beside it', async (_, steps, invalid) => {
  // A full read lets the model learn rows that it could not predict.
  const text = `${TABLES}${steps}\nSELECT k, v, q FROM t;\n${invalid};`
  expect((await ofText(text)).mismatch).toBeUndefined()
  const lie: Lie = (sql) => (sql === invalid ? { kind: 'done', affected: 1 } : undefined)
  expect((await ofText(text, lie)).mismatch?.code).toBe('missing-error')
})
