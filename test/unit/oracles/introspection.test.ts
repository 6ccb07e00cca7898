import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { differential } from '../../../oracles/differential/differential.js'
import { introspection } from '../../../oracles/introspection/introspection.js'
import { parseCase, printCase } from '../../../src/cases/case-file.js'
import { checkTrial } from '../../../src/commands/check/expectations/check-trial.js'
import { applyDdl } from '../../../src/compare/introspection/apply-ddl.js'
import { formatStandIn, listCatalogRejections } from '../../../src/core/catalog-query.js'
import type { Evidence, History } from '../../../src/core/history.js'
import type { Outcome, Row } from '../../../src/core/outcome.js'
import { planOfStatements, statementsOf } from '../../../src/core/plan.js'
import { statement } from '../../../src/core/statement.js'
import { mismatchesIn } from '../../../src/core/verdict.js'
import { absentTarget } from '../../../src/targets/absent.js'
import { lab } from '../../../src/targets/profile/lab.js'
import { introspection as workload } from '../../../workloads/introspection/introspection.js'
import { testFeatures, testStatementKinds } from '../workloads/plan-rules.js'
import { EVERYTHING, sampleOf } from '../workloads/samples.js'

const DONE: Outcome = { kind: 'done', affected: undefined }
const STAND_IN: Outcome = { kind: 'rows', columns: [], rows: [['0', 'stand-in']] }
const TABLE = "CREATE TABLE t (a DECIMAL(9, 4) NOT NULL, b VARCHAR(20) DEFAULT 'x')"
const A: Row = ['a', 'numeric(9,4)', null, 't']
const B: Row = ['b', 'character varying(20)', "'x'::character varying", 'f']

/** The evidence of some DDL, followed by psql's query for the columns of `t`. */
function buildEvidence(ddl: readonly string[], result: Outcome): Evidence {
  const query = statement(formatStandIn({ call: 'psql \\d', name: 'columns', table: 't' }, 0), {
    postgres: 'SELECT 1',
    compare: { rows: 'none', because: 'it is a stand-in' },
  })
  const buildHistory = (last: Outcome): History => ({
    target: { ...absentTarget.facts, profile: 'lab' },
    state: [],
    records: [...ddl.map(() => DONE), last].map((outcome, stepIndex) => ({
      stepIndex,
      session: 'a',
      invokedNs: 0n,
      completedNs: 0n,
      outcomes: [outcome],
      status: 'I' as const,
    })),
  })
  const plan = planOfStatements([...ddl.map((sql) => statement(sql)), query])
  return { plan, reference: buildHistory(STAND_IN), subject: buildHistory(result) }
}

const buildRows = (rows: readonly Row[]): Outcome => ({ kind: 'rows', columns: [], rows })

test.each([
  ["PostgreSQL's names", [A, B]],
  [
    "DuckDB's names",
    [A.with(1, 'DECIMAL(9, 4)'), ['b', 'VARCHAR', "CAST('x' AS VARCHAR)", 'false']],
  ],
  ['text for VARCHAR', [A, B.with(1, 'text')]],
])('columns may be described with %s', (_, rows) => {
  const evidence = buildEvidence([TABLE], buildRows(rows))
  expect(introspection.appliesTo?.(evidence, lab)).toBe(true)
  expect(introspection.judge(evidence, lab).kind).toBe('agree')
})

test.each([
  ['missing column in psql \\d t: expected a, b, got a', [A]],
  ['unexpected column in psql \\d t: expected a, b, got a, a, b', [A, A, B]],
  ['wrong column order in psql \\d t: expected (a, b), got (b, a)', [B, A]],
  [
    'wrong type of column a in psql \\d t: expected decimal(9,4), got numeric(18,3)',
    [A.with(1, 'numeric(18,3)'), B],
  ],
  [
    'wrong type of column b in psql \\d t: expected varchar(20), got bytea',
    [A, B.with(1, 'bytea')],
  ],
  [
    'wrong nullability of column a in psql \\d t: expected NOT NULL, got nullable',
    [A.with(3, 'f'), B],
  ],
  ['wrong default of column b in psql \\d t: expected x, got none', [A, B.with(2, null)]],
  ['wrong default of column a in psql \\d t: expected none, got 1', [A.with(2, '1'), B]],
])('%s', (summary, rows) => {
  expect(introspection.judge(buildEvidence([TABLE], buildRows(rows)), lab)).toMatchObject({
    summary,
    stepIndex: 1,
  })
})

test('one problem in a result does not hide another', () => {
  const evidence = buildEvidence([TABLE], buildRows([['a', 'text', '1', 'f']]))
  expect(
    mismatchesIn(introspection.judge(evidence, lab)).map(({ facts }) => facts?.variant),
  ).toEqual(
    ['missing column', 'wrong type', 'wrong nullability', 'wrong default'].map(
      (what) => `${what} in psql \\d`,
    ),
  )
})

test('a stand-in, or a query after unknown DDL, is not evidence', () => {
  expect(introspection.appliesTo?.(buildEvidence([TABLE], STAND_IN), lab)).toBe(false)
  const unknown = buildEvidence([TABLE, 'CREATE TABLE u AS FROM t'], buildRows([]))
  expect(introspection.appliesTo?.(unknown, lab)).toBe(false)
})

test('a rejection is not a mismatch, but it is reported and fails a check that passed before', () => {
  const listFailures = (evidence: Evidence) => {
    const verdicts = [{ oracle: differential, verdict: differential.judge(evidence, lab) }]
    return [...checkTrial({ evidence, verdicts }, lab)].flatMap(([id, { failure }]) =>
      failure ? id : [],
    )
  }
  const message = 'Table with name pg_attrdef does not exist!'
  const rejected = buildEvidence([TABLE], { kind: 'error', errorClass: 'catalog', message })
  expect(differential.judge(rejected, lab).kind).toBe('agree')
  expect(introspection.appliesTo?.(rejected, lab)).toBe(false)
  expect(listCatalogRejections(rejected)).toMatchObject([
    { because: `the server rejects the columns query of psql \\d: ${message}` },
  ])
  expect(listFailures(buildEvidence([TABLE], buildRows([A, B])))).toEqual([])
  expect(listFailures(rejected)).toEqual(['step 2 succeeds'])
})

test('an internal error is a mismatch', () => {
  const failed = buildEvidence([TABLE], { kind: 'error', errorClass: 'internal', message: 'bug' })
  expect(differential.judge(failed, lab).kind).toBe('mismatch')
})

const plans = sampleOf(workload).take(30)

testStatementKinds(workload)
testFeatures(workload)

test('plans stay within the step limit', () => {
  for (const { steps } of plans) expect(steps.length).toBeLessThanOrEqual(EVERYTHING.maxSteps)
})

test('plans survive a case file', () => {
  for (const plan of plans.slice(0, 10)) {
    const { plan: read } = parseCase(printCase({ header: {}, plan }), 'a.case.sql')
    expect(statementsOf(read)).toEqual(statementsOf(plan))
  }
})

test('damaged DDL is followed or unknown, and never throws', async () => {
  const texts = plans.flatMap(statementsOf).flatMap(({ sql, postgres }) => (postgres ? [] : sql))
  const before = applyDdl(new Map(), 'CREATE TABLE t1 (c2 INTEGER)') ?? new Map()
  await fc.assert(
    fc.property(fc.constantFrom(...texts), fc.nat(80), fc.nat(9), (sql, at, length) => {
      const after = applyDdl(before, sql.slice(0, at) + sql.slice(at + length))
      expect(after === undefined || after.size <= 2).toBe(true)
    }),
  )
})
