import { expect, test } from 'vitest'
import { INVESTIGATION } from '../../../bench/sides.js'
import { differential } from '../../../oracles/differential/differential.js'
import { prunedReads } from '../../../oracles/integrity/pruned-reads.js'
import { listWritePoints } from '../../../oracles/integrity/write-points.js'
import { state } from '../../../oracles/state/state.js'
import { parseCase } from '../../../src/cases/case-file.js'
import { assert } from '../../../src/core/errors.js'
import {
  CHECKED_WRITES,
  type Plan,
  SCRATCH_DATABASE,
  statementsOf,
} from '../../../src/core/plan.js'
import type { Target } from '../../../src/core/target.js'
import { findFirstMismatch, tryPlan } from '../../../src/execute/both-sides/trial.js'
import { absentTarget } from '../../../src/targets/absent.js'
import { duckdb } from '../../../src/targets/profile/duckdb.js'
import { investigateMismatch } from '../../../src/triage/confirm/investigate.js'
import { findUpstreamBugs } from '../../../src/triage/excuse/upstream.js'
import { lyingTarget } from '../../unit/runner/lying-target.js'
import { rewriteStatements } from '../../unit/runner/rewriting-target.js'
import { twoDuckDBs } from '../../unit/runner/two-duckdbs.js'

const duckdbs = twoDuckDBs('pruned')
const ORACLES = [differential, state, prunedReads]

function parse(text: string, ...features: string[]): Plan {
  return { ...parseCase(text, 'a.sql').plan, features: [CHECKED_WRITES, ...features] }
}

function compare(plan: Plan, subject: Target) {
  return tryPlan(
    plan,
    { reference: duckdbs.reference, subject, profile: duckdb },
    ORACLES,
    duckdbs.settings,
  )
}

/** Finds and reduces a mismatch, and returns the saved statements if they reproduce it. */
async function reduce(
  plan: Plan,
  subject: Target,
  reference = duckdbs.reference,
  { all = ORACLES, maxExecutions }: { all?: typeof ORACLES; maxExecutions?: number } = {},
) {
  const { settings } = duckdbs
  const oracles = reference === absentTarget ? [prunedReads] : all
  const sides = { reference, subject, profile: duckdb }
  const trial = await tryPlan(plan, sides, oracles, settings)
  const found = findFirstMismatch(trial)
  assert(found, 'the case has a mismatch')
  const options = {
    ...INVESTIGATION,
    grammar: undefined,
    settings,
    oracles,
    confirm: 1,
    shrinking: { maxExecutions },
    reduceBudgetMs: 600_000,
  }
  const finding = await investigateMismatch({ trial, ...found }, undefined, sides, options)
  assert(finding.kind === 'finding', 'the mismatch is a finding')
  expect(
    findFirstMismatch(await tryPlan(finding.case.plan, sides, oracles, settings))?.oracle,
  ).toBe(found.oracle)
  return statementsOf(finding.case.plan).map(({ sql }) => sql)
}

const WRITES = `CREATE TABLE t (n INTEGER); INSERT INTO t VALUES (1), (9), (NULL);
  DELETE FROM t WHERE n = 9; INSERT INTO t VALUES (5); UPDATE t SET n = n + 1;`

const STALE_MAXIMUM = parse(
  `ATTACH '\${dir:files}/m.duckdb' AS \${db:m}; USE \${db:m}.main;
  CREATE TABLE bins (n INTEGER); INSERT INTO bins VALUES (1), (9); CHECKPOINT \${db:m};
  DELETE FROM bins WHERE n = 9; INSERT INTO bins VALUES (5); DELETE FROM bins WHERE n = 77;`,
  SCRATCH_DATABASE,
)

test('a correct table passes a check after each write', async () => {
  const { verdicts, evidence } = await compare(parse(WRITES), duckdbs.honest)
  expect(verdicts.at(-1)).toMatchObject({
    oracle: prunedReads,
    verdict: { kind: 'agree', ignored: [] },
  })
  expect(evidence.subject.checks?.map(({ check }) => check.after)).toEqual([1, 2, 3, 4])
})

test('a wrong count is found outside a scratch database, where sorted reads are skipped', async () => {
  const subject = rewriteStatements(
    duckdbs.honest,
    () =>
      ({ sql }) =>
        sql.replaceAll('(SELECT count(*) FROM t', '(SELECT count(*) + 1 FROM t'),
  )
  expect(findFirstMismatch(await compare(parse(WRITES), subject))?.mismatch.code).toBe(
    'pruned-differs-from-scan',
  )
})

test("DuckDB's wrong maximum after a checkpoint is found without a reference, and saved with its checkpoint and query", async () => {
  const saved = await reduce(STALE_MAXIMUM, duckdbs.honest, absentTarget)
  expect(saved.join()).toContain('CHECKPOINT')
  expect(saved.join()).not.toContain('77')
  expect(saved.at(-1)).toContain('ORDER BY "n" DESC')
  expect(saved.at(-1)).not.toContain('ASC')
})

test('a wrong result that the reference shares is an upstream bug, and excuses no wrong table', async () => {
  const healthy = await compare(STALE_MAXIMUM, duckdbs.honest)
  expect(findFirstMismatch(healthy)).toBeUndefined()
  expect(findUpstreamBugs(healthy, duckdb)).toHaveLength(1)
  const subject = rewriteStatements(
    duckdbs.honest,
    () =>
      ({ sql }) =>
        sql.replace('VALUES (5)', 'VALUES (6)'),
  )
  expect(findFirstMismatch(await compare(STALE_MAXIMUM, subject))?.oracle).toBe(state)
})

test('a wrong result that differs from the wrong result of the reference is a finding', async () => {
  const subject = lyingTarget(duckdbs.honest, (sql, outcome) =>
    sql.includes('array_agg') && outcome.kind === 'rows'
      ? { ...outcome, rows: outcome.rows.map((row) => row.with(2, '77')) }
      : undefined,
  )
  expect(findFirstMismatch(await compare(STALE_MAXIMUM, subject))?.mismatch).toMatchObject({
    code: 'pruned-differs-from-scan',
    subject: 'highest: 77',
  })
})

test.each([
  ['n', undefined],
  ['other', 'pruned-differs-from-scan'],
])(
  'with the volatile column %s, an upstream bug excuses other results only for that column',
  async (column, code) => {
    const subject = lyingTarget(duckdbs.honest, (sql, outcome) =>
      sql.includes('_by_scan') && outcome.kind === 'rows'
        ? { ...outcome, rows: outcome.rows.map((row) => row.with(2, '77').with(3, '78')) }
        : undefined,
    )
    const plan = { ...STALE_MAXIMUM, volatileColumns: [column] }
    const sides = { reference: duckdbs.reference, subject, profile: duckdb }
    const trial = await tryPlan(plan, sides, [prunedReads], duckdbs.settings)
    expect(findFirstMismatch(trial)?.mismatch.code).toBe(code)
  },
)

test.each([
  ['scan', 'array_agg', () => duckdbs.reference],
  ['sample', 'LIMIT 12', () => absentTarget],
])('a case is inconclusive if every %s fails, and each is a gap', async (_, text, reference) => {
  const subject = lyingTarget(duckdbs.honest, (sql) =>
    sql.includes(text) ? { kind: 'error', errorClass: 'binder', message: 'no' } : undefined,
  )
  const sides = { reference: reference(), subject, profile: duckdb }
  const { verdicts } = await tryPlan(parse(WRITES), sides, [prunedReads], duckdbs.settings)
  expect(verdicts[0]?.verdict.kind).toBe('inconclusive')
  expect(verdicts[0]?.verdict.ignored).toHaveLength(4)
})

test.each([
  ['after', ORACLES],
  ['before', [prunedReads, differential]],
])(
  'a check that triggers a mismatch becomes a step if its oracle ranks %s the other',
  async (_, oracles) => {
    const subject = rewriteStatements(duckdbs.honest, () => {
      let isTriggered = false
      return ({ sql }) => {
        isTriggered ||= sql.includes('array_agg')
        return isTriggered ? sql.replace('42', '43') : sql
      }
    })
    const plan = parse('CREATE TABLE t (n INTEGER); INSERT INTO t VALUES (1); SELECT 42 AS x;')
    const saved = await reduce(plan, subject, duckdbs.reference, {
      all: oracles,
      maxExecutions: 12,
    })
    expect(saved.at(-2)).toContain('array_agg')
  },
)

test('sessions take turns, and a transaction is checked when it ends', () => {
  const plan =
    parse(`-- @session a\nINSERT INTO t VALUES (1); UPDATE t SET n = 2; BEGIN; DELETE FROM u;
-- @session b\nTRUNCATE t;\n-- @session a\nROLLBACK;`)
  expect(listWritePoints(plan).map((one) => Object.values(one).join(' '))).toEqual([
    '0 a t',
    '1 b t',
    '4 b t',
    '5 b u',
  ])
})
