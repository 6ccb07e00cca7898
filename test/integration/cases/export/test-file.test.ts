import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { parseCase } from '../../../../src/cases/case-file.js'
import { exportTest } from '../../../../src/cases/export/test.js'
import { formatRecordSql, formatResultLines } from '../../../../src/cases/export/test-result.js'
import { convertSqlLogicTest } from '../../../../src/cases/import/sqllogictest/convert.js'
import type { Case } from '../../../../src/core/case.js'
import type { StepRecord } from '../../../../src/core/history.js'
import { type Plan, statementsOf } from '../../../../src/core/plan.js'
import { executePlan } from '../../../../src/execute/execute.js'
import {
  type DuckDBTarget,
  openDuckDBTarget,
} from '../../../../src/targets/duckdb/duckdb-target.js'
import { collectReferenceResults } from '../../../../src/triage/explain/reference-answers.js'

const directory = mkdtempSync(join(tmpdir(), 'goldeneye-export-'))
let target: DuckDBTarget
let scopes = 0

beforeAll(async () => {
  target = await openDuckDBTarget({ name: 'reference', directory, threads: 1 })
})
afterAll(async () => {
  await target.close()
  rmSync(directory, { recursive: true, force: true })
})

function run(plan: Plan) {
  scopes += 1
  return executePlan(plan, target, {
    scope: { schema: `goldeneye_export_${scopes}` },
    limits: { timeoutMs: 30_000 },
    nowNs: () => 0n,
    readState: false,
    everyErrorFailsTransaction: false,
    batchesAreTransactions: false,
  })
}

async function exported(whole: Case): Promise<string> {
  const { plan } = whole
  const reference = await run(plan)
  return exportTest(whole, {
    name: 'test/x',
    answers: collectReferenceResults({ plan, reference }),
  })
}

/** Lists the records of an exported file whose expected result differs from DuckDB's. */
function wrongIn(text: string, answers: readonly StepRecord[]): readonly string[] {
  const records = text
    .replace(/\n$/, '')
    .split('\n\n')
    .map((record) => record.replace(/^(?:#.*\n?)+/, ''))
    .filter((record) => record !== '')
  expect(answers).toHaveLength(records.length)
  return records.filter((record, at) => {
    const outcome = answers[at]?.outcomes.at(-1)
    const [head = '', result] = record.split(/^----\n?/m)
    if (head.startsWith('statement maybe')) return false
    if (head.startsWith('statement error'))
      return outcome?.kind !== 'error' || !outcome.message.startsWith(result ?? '')
    if (head.startsWith('statement ok')) return outcome?.kind === 'error'
    const lines =
      outcome?.kind === 'rows'
        ? formatResultLines(outcome, /^query \w+ rowsort/.test(head))
        : [outcome?.kind === 'done' ? String(outcome.affected) : undefined]
    return lines.join('\n') !== result
  })
}

describe('a case as a .test file', () => {
  test('has connections, literals, results and error classes, and comments for the rest', async () => {
    const text = `-- goldeneye case 1
-- finding: GE-7f3a9c21   oracle: differential   kind: value
CREATE TABLE t (i INTEGER, s VARCHAR, d DECIMAL(4,2), b BOOLEAN);
-- @delivery prepared
-- @params INTEGER '3', VARCHAR ''
INSERT INTO t VALUES ($1, $2, 1.50, true), (1, NULL, 0.25, false), (2, 'x', NULL, NULL);
SELECT i, s, d, b FROM t;
-- @session b
SELECT s, i FROM t ORDER BY i;

SELECT i FROM t

WHERE i = 1;
SELECT 'two
lines', i FROM t WHERE i = 2;
-- @compare rows=count because the sample is random
SELECT i FROM t USING SAMPLE 2;
SELECT nothing FROM t;
-- @delivery extended describe
SELECT 1;
-- @close b
-- @session a
-- @batch
BEGIN; SELECT 'a'; SELECT x; SELECT 'b'
-- @end
`
    expect(await exported(parseCase(text, 'x.sql'))).toMatchInlineSnapshot(`
      "# name: test/x.test
      # description: GE-7f3a9c21: value mismatch (oracle differential)
      # group: [goldeneye]

      statement ok
      CREATE TABLE t (i INTEGER, s VARCHAR, d DECIMAL(4,2), b BOOLEAN)

      # sent as: prepared
      query I
      INSERT INTO t VALUES (CAST('3' AS INTEGER), CAST('' AS VARCHAR), 1.50, true), (1, NULL, 0.25, false), (2, 'x', NULL, NULL)
      ----
      3

      query ITRT rowsort
      SELECT i, s, d, b FROM t
      ----
      1	NULL	0.25	0
      2	x	NULL	NULL
      3	(empty)	1.50	1

      query TI b
      SELECT s, i FROM t ORDER BY i
      ----
      NULL	1
      x	2
      (empty)	3

      query I b
      SELECT i FROM t WHERE i = 1
      ----
      1

      query TI b
      SELECT 'two
      lines', i FROM t WHERE i = 2
      ----
      2 values hashing to a5b3f81220051c982a927641ecc01fa4

      # the result is not checked: the sample is random
      statement ok b
      SELECT i FROM t USING SAMPLE 2

      statement error b
      SELECT nothing FROM t
      ----
      Binder Error

      # sent as: extended describe
      # SELECT 1

      # not supported in this format: session b, close

      statement ok
      BEGIN

      query T
      SELECT 'a'
      ----
      a

      statement error
      SELECT x
      ----
      Binder Error

      # is not reached:
      # SELECT 'b'
      "
    `)
  })

  test('fills in placeholders', async () => {
    const text = `CREATE TABLE \${schema}.t (i INTEGER);
ATTACH '\${dir:lake}/x.db' AS \${db:lake};
SELECT '\${dir:lake}', '\${schema:y}';
-- @session b
SELECT * FROM t;
`
    expect(await exported(parseCase(text, 'x.sql'))).toMatchInlineSnapshot(`
      "# name: test/x.test
      # description: a case
      # group: [goldeneye]

      statement ok
      CREATE SCHEMA goldeneye_case

      statement ok
      USE goldeneye_case

      statement ok b
      USE goldeneye_case

      statement ok
      CREATE TABLE goldeneye_case.t (i INTEGER)

      statement ok
      ATTACH '__TEST_DIR__/x.db' AS goldeneye_case_lake

      # the result is not checked: it contains a folder path
      statement ok
      SELECT '__TEST_DIR__', 'goldeneye_case_y'

      query I b
      SELECT * FROM t
      ----
      "
    `)
  })

  test.each(['writes', 'queries'])(
    'a long case of %s reads back as the same statements, and passes on DuckDB',
    async (name) => {
      const file = new URL(`./${name}.case.sql`, import.meta.url)
      const { plan } = parseCase(readFileSync(file, 'utf8'), name)
      const text = await exported({ header: {}, plan })
      const read = convertSqlLogicTest(text, 'x.test')
      expect(read.skipped).toEqual([])
      const history = await run(read.case.plan)
      expect(wrongIn(text, history.records)).toEqual([])
      const found = statementsOf(read.case.plan).length
      expect(found).toBeGreaterThan(0.8 * statementsOf(plan).length)
    },
  )
})

describe('the SQL of a record', () => {
  test.each([
    ['SELECT 1', 'SELECT 1'],
    ['SELECT 1,\n  2', 'SELECT 1,\n  2'],
    ['SELECT 1,\n\n  2 -- two\n', 'SELECT 1, 2'],
    ['SELECT 1 -- one\n\n, 2', 'SELECT 1   , 2'],
    ['SELECT x\n#1', 'SELECT x #1'],
    ["SELECT 'a\n\nb''c\\'", "SELECT E'a\\n\\nb''c\\\\'"],
    ['SELECT $$a\n----\nb$$', "SELECT E'a\\n----\\nb'"],
    ['SELECT "a\n\nb"', undefined],
    ["SELECT E'a\n\nb'", undefined],
    ['', undefined],
  ])('%j', (sql, lines) => {
    expect(formatRecordSql(sql)).toBe(lines)
  })

  test('sorts results as text like the runner, and hashes values that do not fit on a line', () => {
    const type = (name: string) => ({ kind: 'duckdb' as const, name })
    const columns = [
      { name: 'a', type: type('BOOLEAN') },
      { name: 'b', type: type('VARCHAR') },
    ]
    const rows = [
      ['true', ''],
      [null, 'z'],
      ['false', 'Z'],
    ]
    const result = { kind: 'rows' as const, columns, rows }
    expect(formatResultLines(result, true)).toEqual(['0\tZ', '1\t(empty)', 'NULL\tz'])
    expect(formatResultLines(result, false)[0]).toBe('1\t(empty)')
    const awkward = { ...result, rows: [['true', 'a\tb']] }
    expect(formatResultLines(awkward, false)).toEqual([
      expect.stringMatching(/^2 values hashing to \w{32}$/),
    ])
  })
})
