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
import { addStorage } from '../../../src/generate/storage/with-storage.js'
import { chooseAtRandom } from '../../../src/generate/variations/choose.js'
import { varyPlan } from '../../../src/generate/variations/vary.js'
import { STORAGE } from '../../../src/mutants/storage.js'
import { applySpellings, respellSql } from '../../../src/sql/spelling.js'
import { absentTarget } from '../../../src/targets/absent.js'
import { duckdb } from '../../../src/targets/profile/duckdb.js'
import { findUpstreamBugs } from '../../../src/triage/excuse/upstream.js'
import { reduceCase } from '../../../src/triage/reduce/plans/reduce.js'
import { twoDuckDBs } from '../../unit/runner/two-duckdbs.js'
import { Sample } from '../../unit/workloads/samples.js'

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
const stored = new Sample((seed) => addStorage(plain, context, diceOf(seed)))

const copyFile = (suffix: string) =>
  `COPY (SELECT coalesce(first(content), ''::BLOB) FROM read_blob('\${dir:files}/store${suffix}')) TO '\${dir:files}/copy${suffix}' (FORMAT blob)`
/** Attaches a copy of a database whose only row is in the WAL. */
const replayed = planOfSessions(
  [
    "ATTACH '${dir:files}/store.duckdb' AS ${db:store}",
    'CREATE TABLE ${db:store}.main.t (k INTEGER)',
    'CHECKPOINT ${db:store}',
    'INSERT INTO ${db:store}.main.t VALUES (1)',
    'SELECT * FROM ${db:store}.main.t',
    ...['BEGIN', copyFile('.duckdb'), copyFile('.duckdb.wal'), 'COMMIT'],
    'DETACH ${db:store}',
    "ATTACH '${dir:files}/copy.duckdb' AS ${db:store}",
    'SELECT * FROM ${db:store}.main.t',
  ].map((sql) => ['storage', sql]),
)
/** Generated steps with the same effect. */
const generated = stored
  .filter(({ features }) => features.join() === 'scratch-database,wal-replay')
  .at(0)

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
    const { evidence, verdicts } = await runAlone(stored.withFeatures(feature).at(0))
    expect(
      evidence.subject.records.flatMap(({ outcomes }) => outcomes).filter((one) => !isSuccess(one)),
    ).toEqual([])
    expect(verdicts.map(({ verdict }) => verdict.kind)).toEqual(['agree'])
  },
)

test.each([
  ['fixed', replayed],
  ['generated', generated],
])('the oracle catches a lost WAL without a reference, after %s steps', async (_, plan) => {
  expect(findFirstMismatch(await runAlone(plan, loseWal(two.honest)))?.oracle).toBe(reopening)
})

test('removing any step, as the reducer does, causes no false mismatch', async () => {
  for (const at of generated.steps.keys())
    expect(
      findFirstMismatch(await runAlone({ ...generated, steps: generated.steps.toSpliced(at, 1) })),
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
    (await runAlone(plan)).evidence.subject.records.map(({ outcomes }) =>
      // START TRANSACTION has another tag than BEGIN.
      outcomes.map((one) => ({
        ...one,
        ...(one.kind === 'done' && (one.tag ?? 'BEGIN') === 'BEGIN' && { tag: undefined }),
      })),
    )
  const expected = await run(plain)
  const varied = new Sample((seed) =>
    varyPlan(plain, {
      workload: { requires: [] },
      context,
      depth: 'sending',
      chooser: chooseAtRandom(diceOf(seed)),
    }),
  )
    .filter((plan) => plan !== plain)
    .take(12)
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
  const given = planOfSessions(texts.map((sql) => ['a', sql]))
  for (let seed = 0; seed < 100; seed += 1) {
    const reads = statementsOf(addStorage(given, context, diceOf(seed)))
    expect(reads.at(-1)?.sql).toMatch(new RegExp(`^SELECT .*\\.${name}$`))
  }
})
