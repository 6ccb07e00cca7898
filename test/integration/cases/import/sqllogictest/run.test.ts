import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { convertSqlLogicTest } from '../../../../../src/cases/import/sqllogictest/convert.js'
import { executePlan } from '../../../../../src/execute/execute.js'
import { openDuckDBTarget } from '../../../../../src/targets/duckdb/duckdb-target.js'

const directory = mkdtempSync(join(tmpdir(), 'goldeneye-suite-'))
const duckdb = await openDuckDBTarget({ name: 'suite', directory, threads: 1 })
afterAll(async () => {
  await duckdb.close()
  rmSync(directory, { recursive: true, force: true })
})

test('a file can create and use its own schemas, databases and files', async () => {
  const sqls = [
    'CREATE SCHEMA IF NOT EXISTS s1',
    'CREATE TABLE s1.t (s1 INTEGER); CREATE TABLE u AS SELECT main.abs(-1) AS i',
    'SELECT s1 FROM main.u, memory.main.u AS v, s1.t',
    "ATTACH '__TEST_DIR__/lake.db'",
    'CREATE TABLE lake.t AS SELECT 1 AS i',
    'SELECT i FROM lake.t',
    "SET schema = 's1'",
    'SELECT s1 FROM t',
    'CREATE SEQUENCE main.seq',
    "SELECT nextval('main.seq')",
    "COPY (SELECT 1) TO 'out.csv'",
    "FROM 'out.csv'",
    "ATTACH 'my.db'",
    'DETACH my',
  ]
  const text = sqls.map((sql) => `statement ok\n${sql}\n\n`).join('')
  const { case: made } = convertSqlLogicTest(text, 'a.test')
  const { records } = await executePlan(made.plan, duckdb, {
    scope: { schema: 'suite_1' },
    limits: { timeoutMs: 10_000 },
    nowNs: () => 0n,
    readState: false,
  })
  const failed = records.flatMap(({ outcomes }, at) =>
    outcomes.filter(({ kind }) => kind !== 'rows' && kind !== 'done').map((one) => [sqls[at], one]),
  )
  expect(failed).toEqual([])
})
