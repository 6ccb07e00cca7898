import { expect, test } from 'vitest'
import { bindVolatile } from '../../../src/lab/statement/bind-volatile.js'
import { classifyHandling } from '../../../src/lab/statement/classify.js'
import { classifyInterruptibility } from '../../../src/lab/statement/interruption.js'

test.each([
  ['SELECT 1', 'read'],
  ['/* c */ (from t)', 'read'],
  ['WITH x AS (SELECT 1) SELECT * FROM x', 'read'],
  ['EXPLAIN INSERT INTO t VALUES (1)', 'read'],
  ["PRAGMA table_info('t')", 'read'],
  ["SELECT * FROM read_csv('x.csv')", 'read'],
  ["SELECT nextval('s')", 'logged'],
  ['WITH x AS (SELECT 1) INSERT INTO t FROM x', 'logged'],
  ['EXPLAIN ANALYZE INSERT INTO t VALUES (1)', 'logged'],
  ["ATTACH 'sub/a.duckdb' AS a (READ_ONLY)", 'logged'],
  ["ATTACH ':memory:' AS m", 'logged'],
  ['COPY FROM DATABASE a TO b', 'logged'],
  ['USE m', 'setting'],
  ["SET search_path = 'a,b'", 'setting'],
  ['SET VARIABLE x = 1', 'setting'],
  ["ATTACH '/etc/a.duckdb' AS a", 'refuse'],
  ["ATTACH 'x/../../a.duckdb' AS a", 'refuse'],
  ["ATTACH 'postgres:dbname=x' AS a", 'refuse'],
  ["ATTACH 'a.sqlite' AS a (TYPE sqlite)", 'refuse'],
  ["COPY t TO 'x.csv'", 'refuse'],
  ["SET block_allocator_memory = '1GB'", 'refuse'],
  ["COPY (FROM read_blob('a.wal')) TO 'b.wal' (FORMAT blob)", 'logged'],
  ["COPY (FROM read_blob('/a')) TO 'b' (FORMAT blob)", 'refuse'],
  ["COPY t TO '../x' (FORMAT parquet)", 'refuse'],
  ["INSERT INTO t SELECT * FROM read_parquet('x')", 'refuse'],
  ["CREATE TABLE t AS FROM 'x.csv'", 'refuse'],
  ["EXPORT DATABASE 'x'", 'refuse'],
  ['LOAD httpfs', 'refuse'],
  ['SET GLOBAL threads = 3', 'refuse'],
  ["INSERT INTO t VALUES (currval('s'))", 'refuse'],
  ["CREATE OR REPLACE VIEW v AS SELECT nextval('s')", 'refuse'],
  ["CREATE TABLE t (i INT DEFAULT nextval('s'))", 'logged'],
  ['INSERT INTO temp_readings VALUES (1)', 'logged'],
  ['CREATE TEMP TABLE t(i INT)', 'temporary'],
  ['CREATE OR REPLACE TEMPORARY VIEW v AS SELECT 1', 'temporary'],
  ['PREPARE p AS SELECT 1', 'temporary'],
])('classifies %s as %s', (sql, kind) => expect(classifyHandling(sql).kind).toBe(kind))

test.each([
  ['WITH x AS (SELECT 1) SELECT * FROM x', 'always'],
  ["SELECT max(nextval('s')) FROM range(9)", 'never'],
  ['INSERT INTO t SELECT * FROM range(9)', 'without-sequences'],
  ['EXECUTE p', 'without-sequences'],
  ['DETACH a', 'never'],
  ['SET VARIABLE x = 1', 'never'],
  ['COMMIT', 'never'],
])('%s can be interrupted: %s', (sql, interruption) =>
  expect(classifyInterruptibility(sql)).toBe(interruption),
)

const literals = async (expressions: readonly string[]) => expressions.map((text) => `<${text}>`)

test.each([
  ['INSERT INTO t VALUES (uuid(), UUID())', 'INSERT INTO t VALUES (<uuid()>, <UUID()>)'],
  [
    "INSERT INTO t VALUES ('now()', now()) -- now()",
    "INSERT INTO t VALUES ('now()', <now()>) -- now()",
  ],
  ['INSERT INTO t SELECT now(), i FROM u', 'INSERT INTO t SELECT <now()>, i FROM u'],
  ['UPDATE t SET x = current_timestamp', 'UPDATE t SET x = <current_timestamp>'],
  ['DELETE FROM t WHERE d < today()', 'DELETE FROM t WHERE d < <today()>'],
  ['CREATE TABLE t AS SELECT now() AS n', 'CREATE TABLE t AS SELECT <now()> AS n'],
  ['UPDATE t SET x = u.current_date FROM u', 'UPDATE t SET x = u.current_date FROM u'],
  ['INSERT INTO t VALUES (1) RETURNING uuid()', 'INSERT INTO t VALUES (1) RETURNING uuid()'],
  ['SELECT uuid(), now()', 'SELECT uuid(), now()'],
])('binds volatile calls in %s', async (sql, bound) =>
  expect(await bindVolatile(sql, literals)).toBe(bound),
)

test.each([
  'INSERT INTO t SELECT uuid() FROM u',
  'INSERT INTO t VALUES ((SELECT max(random()) FROM u))',
  'INSERT INTO t VALUES (1) ON CONFLICT DO UPDATE SET x = random()',
  'UPDATE t SET x = random()',
  'CREATE TABLE t (x TIMESTAMP DEFAULT now())',
  'CREATE TABLE t AS SELECT now()',
  'CREATE VIEW v AS SELECT random() AS r',
  'CREATE MACRO m() AS uuid()',
  'ALTER TABLE t ADD COLUMN x UUID DEFAULT uuid()',
])('rejects %s', async (sql) => {
  await expect(bindVolatile(sql, literals)).rejects.toMatchObject({
    errorClass: 'not-implemented',
    sqlstate: '0A000',
  })
})

test.each([
  'SET VARIABLE v = txid_current()',
  'INSERT INTO t SELECT * FROM u USING SAMPLE 3 ROWS',
  'INSERT INTO t SELECT * FROM u TABLESAMPLE reservoir(3 ROWS)',
])('the lab rejects %s, on which its nodes would differ', (sql) => {
  expect(classifyHandling(sql).kind).toBe('refuse')
})
