import { expect, test } from 'vitest'
import { readEffects } from '../../../src/sql/effects.js'

function describeWrites(sql: string): string {
  const { writes, deferred, writesAnything, changesSession, writesFiles } = readEffects(sql)
  return [
    ...writes.map(({ action, type, name }) => `${action} ${type} ${name}`),
    ...deferred.map(({ name }) => `later ${name}`),
    ...(writesAnything ? ['anything'] : []),
    ...(changesSession ? ['session'] : []),
    ...(writesFiles ? ['files'] : []),
  ].join(', ')
}

test.each([
  ['', ''],
  ['SELECT id FROM job FOR UPDATE SKIP LOCKED', ''],
  ['SELECT id FROM job FOR NO KEY UPDATE NOWAIT', ''],
  ["/* update x */ SELECT 'delete from y', copy, (update), 1 AS update FROM job", ''],
  ['INSERT INTO job VALUES (1) ON CONFLICT (id) DO UPDATE SET n = 1', 'rows TABLE job'],
  ["INSERT OR REPLACE INTO 'Job' VALUES ('checkpoint (1)')", 'rows TABLE job'],
  ['MERGE INTO a USING b ON true WHEN MATCHED THEN UPDATE SET n = 1', 'rows TABLE a'],
  ['WITH gone AS (DELETE FROM job RETURNING id) SELECT * FROM gone', 'rows TABLE job'],
  ['WITH d AS (DELETE FROM a RETURNING *) INSERT INTO b FROM d', 'rows TABLE b, rows TABLE a'],
  ['TRUNCATE a, ONLY s."B"', 'rows TABLE a, rows TABLE b'],
  ['TRUNCATE a CASCADE', 'rows TABLE a, anything'],
  ["SELECT setval('s.\"Ids\"'::regclass, 5), currval('other')", 'rows SEQUENCE ids'],
  ['UNPIVOT a ON n INTO NAME k VALUE v', ''],
  ['SELECT nextval($1)', 'anything'],
  ['SELECT 1 INTO TEMP TABLE a', 'create TABLE a'],
  ["COPY a (n) FROM 'f.csv'", 'rows TABLE a'],
  ["COPY a (n) TO 'f.csv'", 'files'],
  ['COPY (FROM a) TO STDOUT', ''],
  ['COPY FROM DATABASE a TO b', 'anything'],
  ["FROM read_csv('f.csv', store_rejects = true)", 'anything'],
  ["FROM ducklake_expire_snapshots('lake')", 'anything'],
  ["FROM query('SELECT 1')", ''],
  ['EXPLAIN DELETE FROM a', ''],
  ['EXPLAIN (FORMAT json, ANALYZE) DELETE FROM a', 'rows TABLE a'],
  ['CREATE OR REPLACE TEMP TABLE IF NOT EXISTS a (n INT)', 'create TABLE a'],
  ['CREATE UNIQUE INDEX i ON s.a (n)', 'create INDEX i, alter TABLE a'],
  ["CREATE MACRO m() AS nextval('ids')", 'create MACRO m, later ids'],
  ['CREATE SCHEMA s', 'create SCHEMA s'],
  ['DROP MACRO TABLE IF EXISTS m', 'drop MACRO m'],
  ['DROP TABLE a, b', 'drop TABLE a, drop TABLE b'],
  ['DROP SCHEMA s CASCADE', 'drop SCHEMA s, anything'],
  ['ALTER TABLE s.a RENAME TO b', 'alter TABLE a, create TABLE b'],
  ['ALTER TABLE a ADD FOREIGN KEY (n) REFERENCES b ON DELETE CASCADE', 'alter TABLE a'],
  ["COMMENT ON COLUMN s.a.n IS 'x'", 'alter COLUMN a'],
  ['PREPARE p AS DELETE FROM a', 'create STATEMENT p, later a'],
  ['SET VARIABLE v = 1', 'create VARIABLE v, session'],
  ["ATTACH 'f.db' AS d", 'create DATABASE d, anything'],
  ['DO $$ BEGIN DELETE FROM a; END $$', 'rows TABLE a, anything'],
  ['BEGIN; DELETE FROM a; COMMIT', 'rows TABLE a, session'],
  ["SELECT set_config('a', 'b', false)", 'session'],
  ['FORCE CHECKPOINT', 'files'],
  ['EXECUTE p', 'anything'],
  ['CALL refresh()', 'anything'],
  ['FROBNICATE a', 'anything'],
  ['INSERT INTO', 'anything'],
])('%s writes: %s', (sql, expected) => {
  expect(describeWrites(sql)).toBe(expected)
})

test.each([
  ["SELECT 'b', 'c' FROM a WHERE n IN ('d', 'e')", ['a']],
  ["FROM (SELECT 1 WHERE true) AS x, 'A' JOIN 'b' USING (n)", ['a', 'b']],
  ["SELECT currval('s.a'), getvariable('B') FROM query_table('c')", ['a', 'b', 'c']],
  ['FROM duckdb_tables()', 'anything'],
  ["FROM query('FROM a')", 'anything'],
  ['FETCH 1 FROM c', 'anything'],
])('%s reads %j', (sql, expected) => {
  const { names, readsAnything } = readEffects(sql)
  expect(readsAnything ? 'anything' : [...'abcde'].filter((one) => names.has(one))).toEqual(
    expected,
  )
})
