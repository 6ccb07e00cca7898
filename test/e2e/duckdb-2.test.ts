import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeEach, expect, test } from 'vitest'
import { DUCKDB_2, installDuckDB2 } from '../duckdb-2.js'
import { DUCKDB_CACHE } from '../install-duckdb.js'
import { goldeneye, newPlace } from './cli.js'

const STANDALONE = `duckdb@${DUCKDB_2}`
const LAB = `lab:nodes=2,duckdb=${DUCKDB_2}`

beforeEach(async ({ skip }) => void (await installDuckDB2(skip)))

function replay(sql: string, subject: string, reference = STANDALONE) {
  const place = newPlace()
  writeFileSync(join(place.folder, 'a.sql'), sql)
  return goldeneye(
    place,
    ['replay', 'a.sql', '--subject', subject, '--reference', reference, '--reduce-budget', '0'],
    DUCKDB_CACHE,
  )
}

test('a script with the new syntax runs completely on the lab', async () => {
  const { code, stdout } = await replay(
    `CREATE SCHEMA sales; CREATE SCHEMA hr; CREATE SCHEMA sales.eu; CREATE SCHEMA hr.eu;
    CREATE TABLE sales.eu.t (i INT); CREATE TABLE hr.eu.t (j INT);
    CREATE TRIGGER g AFTER INSERT ON sales.eu.t REFERENCING NEW TABLE AS n INSERT INTO hr.eu.t FROM n;
    INSERT INTO sales.eu.t VALUES (1), (2);
    DROP TRIGGER g ON sales.eu.t;
    WITH d AS (DELETE FROM sales.eu.t WHERE i = 1 RETURNING *) SELECT * FROM d;
    CREATE SECURE VIEW v AS SELECT hr.eu.t.j FROM hr.eu.t;
    CREATE SEQUENCE s; SELECT setval('s', 5); SELECT * FROM v;`,
    LAB,
  )
  expect(stdout).toContain('0 findings after 1 case, 14 statements (100% executed on both)')
  expect(code).toBe(0)
})

test('the lab describes statements without running them, and aborts on every node', async () => {
  const statements = [
    'CREATE TABLE t AS SELECT 1 AS i',
    'ALTER TABLE t ADD COLUMN v INTEGER DEFAULT (abs(-1))',
    "WITH w AS (UPDATE t SET i = i + 1) SELECT 'rows' AS answer",
    "ATTACH '' AS ${db:a}",
    "ATTACH '' AS ${db:b}",
    'COPY FROM DATABASE ${db:a} TO ${db:b}',
    'BEGIN',
    'DELETE FROM t',
    '-- @expect parser\nSELEC 1',
    'COMMIT',
    'SELECT * FROM t',
  ]
  const simple = 'BEGIN;\nDELETE FROM t;\n-- @expect parser\nSELEC 1;\nCOMMIT;\n'
  const steps = statements.map((sql) => `-- @delivery extended\n${sql};\n`)
  const { code, stdout } = await replay(`-- goldeneye case 1\n${steps.join('')}${simple}`, LAB)
  expect(stdout).not.toMatch(/inconclusive|not executed/)
  expect(code, stdout).toBe(0)
})

test('syntax that only the guard lacks makes a script inconclusive', async () => {
  const script = (last: string) =>
    `CREATE TABLE t (i INT); INSERT INTO t VALUES (1); FROM t; ${last};`
  const valid = await replay(script('DELETE FROM `t`'), STANDALONE)
  expect(valid.stdout).toContain("goldeneye's guard does not")
  expect(valid.code).toBe(3)
  // A write that nothing parses is not sent either, but the guard is not to blame.
  const invalid = await replay(script('DELETE FROM FROM'), STANDALONE)
  expect(invalid.stdout).not.toContain("goldeneye's guard does not")
  expect(invalid.code).toBe(3)
})

const MODELED = `-- goldeneye case 1
CREATE TABLE t (i INTEGER);
CREATE TABLE audit (i INTEGER);
CREATE TABLE other (i INTEGER PRIMARY KEY, b BOOLEAN);
CREATE TRIGGER g AFTER INSERT ON t INSERT INTO audit VALUES (1);
INSERT INTO t VALUES (1);
SELECT * FROM audit;
INSERT INTO other VALUES (1, 'abc' ~ 'b'), (2, NULL);
INSERT INTO other VALUES (2, true) ON CONFLICT (i) DO UPDATE SET b = false;
DELETE FROM other WHERE i = 3;
SELECT * FROM other;
WITH d AS (DELETE FROM other) SELECT 1;
SELECT * FROM other;
`

test("the table model uses the subject's version, and still checks the tables beside a trigger", async () => {
  const healthy = await replay(MODELED, STANDALONE, 'none')
  expect(healthy.code, healthy.stdout).toBe(0)
  const broken = await replay(
    MODELED,
    `lab:nodes=1,duckdb=${DUCKDB_2},mutant=conflict-changes-nothing`,
    'none',
  )
  expect(broken.code, broken.stdout).toBe(1)
})
