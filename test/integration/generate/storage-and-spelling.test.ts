import { expect, test } from 'vitest'
import { differential } from '../../../oracles/differential/differential.js'
import { reopening } from '../../../oracles/reopening/reopening.js'
import { parseCase, printCase } from '../../../src/cases/case-file.js'
import { isSuccess } from '../../../src/core/outcome.js'
import { type Plan, planOfSessions, statementsOf } from '../../../src/core/plan.js'
import type { Target } from '../../../src/core/target.js'
import { wrapWithOverrides } from '../../../src/core/wrap.js'
import { findFirstMismatch, tryPlan } from '../../../src/execute/both-sides/trial.js'
import { diceOf } from '../../../src/generate/dice.js'
import { varySpelling } from '../../../src/generate/spelling.js'
import { addStorage } from '../../../src/generate/storage/with-storage.js'
import { STORAGE } from '../../../src/mutants/storage.js'
import { applySpellings, respellSql } from '../../../src/sql/spelling.js'
import { absentTarget } from '../../../src/targets/absent.js'
import { duckdb } from '../../../src/targets/profile/duckdb.js'
import { reduceCase } from '../../../src/triage/reduce/reduce.js'
import { findUpstreamBugs } from '../../../src/triage/upstream.js'
import { twoDuckDBs } from '../../unit/runner/two-duckdbs.js'

const two = twoDuckDBs('storage')
const context = { supports: () => true, maxSteps: 80 }
const plain = planOfSessions([
  ['a', 'CREATE TABLE t (k INTEGER, "v" VARCHAR, PRIMARY KEY (k))'],
  ['a', 'CREATE TABLE u AS SELECT 1 AS k'],
  ['b', 'BEGIN'],
  ['b', `INSERT INTO t (k, "v") VALUES (1, 'k'), (2, NULL)`],
  ['b', 'COMMIT'],
  ['a', 'UPDATE t SET k = k + 2 WHERE v IS NULL'],
  ['b', 'SELECT k, {k: v} AS v FROM t ORDER BY k'],
])
const seeds = [...Array(60).keys()]
const stored = seeds.map((seed) => addStorage(plain, context, diceOf(seed)))
const replayed = stored.find(
  ({ features }) => features.join() === 'scratch-database,wal-replay',
) as Plan

function runAlone(plan: Plan, subject: Target = two.honest) {
  return tryPlan(
    plan,
    { reference: absentTarget, subject, profile: duckdb },
    [reopening],
    two.settings,
  )
}

function loseWal(target: Target): Target {
  const { rewrite } = STORAGE['wal-lost']
  return wrapWithOverrides(target, {
    open: async (node, scope) => {
      const session = await target.open(node, scope)
      return wrapWithOverrides(session, {
        announce: undefined,
        send: (one, limits) => session.send({ ...one, sql: rewrite(one.sql) ?? one.sql }, limits),
      })
    },
  })
}

test.each(['checkpoint', 'reopen', 'wal-replay', 'parquet-round-trip'])(
  'contents survive %s',
  async (feature) => {
    const { evidence, verdicts } = await runAlone(
      stored.find((one) => one.features.includes(feature)) as Plan,
    )
    expect(
      evidence.subject.records.flatMap(({ outcomes }) => outcomes).filter((one) => !isSuccess(one)),
    ).toEqual([])
    expect(verdicts.map(({ verdict }) => verdict.kind)).toEqual(['agree'])
  },
)

test('the oracle catches a lost WAL without a reference', async () => {
  expect(findFirstMismatch(await runAlone(replayed, loseWal(two.honest)))?.oracle).toBe(reopening)
})

test('removing any step, as the reducer does, causes no false mismatch', async () => {
  for (const at of replayed.steps.keys())
    expect(
      findFirstMismatch(await runAlone({ ...replayed, steps: replayed.steps.toSpliced(at, 1) })),
    ).toBeUndefined()
})

test.each([true, false])('a bug of the reference is upstream (shared: %s)', async (isShared) => {
  const subject = isShared ? loseWal(two.honest) : two.honest
  const sides = { reference: loseWal(two.reference), subject, profile: duckdb }
  const trial = await tryPlan(replayed, sides, [differential, reopening], two.settings)
  expect(findFirstMismatch(trial)).toBeUndefined()
  expect(findUpstreamBugs(trial, duckdb).map((one) => findFirstMismatch(one)?.oracle)).toEqual([
    reopening,
  ])
})

test('spellings keep results, and survive a case file', async () => {
  const run = async (plan: Plan) =>
    (await runAlone(plan)).evidence.subject.records.map(({ outcomes }) => outcomes)
  const expected = await run(plain)
  const varied = seeds
    .map((seed) => varySpelling(plain, context.supports, diceOf(seed)))
    .filter((plan) => plan !== plain)
  expect(varied.length).toBeGreaterThan(5)
  for (const plan of varied) {
    expect(await run(plan)).toEqual(expected)
    for (const one of [plan, applySpellings(plan)])
      expect(parseCase(printCase({ header: {}, plan: one }), 'a.sql').plan.steps).toEqual(one.steps)
  }
})

test('a scratch plan builds no index outside its database', async () => {
  const turns = ['CREATE TABLE t (k INT)', 'CREATE INDEX i ON t (k)'].map(
    (sql) => ['a', sql] as const,
  )
  const plan = addStorage(
    planOfSessions(turns),
    { ...context, supports: (one) => one !== 'attach-file' },
    diceOf(1),
  )
  const getLast = async (one: Plan) =>
    (await runAlone(one)).evidence.subject.records.at(-1)?.outcomes[0]
  expect(await getLast(plan)).toMatchObject({ kind: 'done' })
  expect(await getLast({ ...plan, steps: plan.steps.slice(1) })).toMatchObject({
    errorClass: 'not-sent',
  })
})

test('only references change their case', () => {
  expect(respellSql('CREATE TABLE t (k INT, UNIQUE (k))', 'upper:k')).toBe(
    'CREATE TABLE t (k INT, UNIQUE (K))',
  )
  expect(respellSql(`SELECT sum(k), 'k' FROM t AS v(k) WHERE "k"::STRUCT(k INT)`, 'upper:k')).toBe(
    `SELECT sum(k), 'k' FROM t AS v(k) WHERE K::STRUCT(k INT)`,
  )
})

test.each(['SELECT k FROM t', 'SELECT k FROM T'])(
  'reduction keeps only the spelling of %s',
  async (needed) => {
    const original = parseCase('-- @spelling upper:t leading-comment\nSELECT k FROM t;\n', 'a.sql')
    const reduced = await reduceCase(
      original,
      async ({ plan }) => ({
        fails: statementsOf(applySpellings(plan)).some(
          ({ sql }) => sql.includes(needed) || sql.includes('SELECT k FROM T'),
        ),
      }),
      { maxExecutions: 100, shouldStop: () => false },
    )
    expect(statementsOf(reduced.case.plan)).toEqual([
      { sql: needed, params: [], delivery: 'simple' },
    ])
  },
)

test.each([
  ['COMMIT', 'u'],
  ['ROLLBACK', 't'],
])('after a rename and %s, storage steps read the table %s', (end, name) => {
  const texts = ['CREATE TABLE t (k INTEGER)', 'BEGIN', 'ALTER TABLE t RENAME TO u', end]
  const plan = addStorage(planOfSessions(texts.map((sql) => ['a', sql])), context, diceOf(1))
  expect(statementsOf(plan).at(-1)?.sql).toMatch(new RegExp(`^SELECT .*\\.${name}$`))
})
