import { expect, test } from 'vitest'
import { TargetLost } from '../../../src/core/errors.js'
import { type CaseId, planOfStatements, statementsOf } from '../../../src/core/plan.js'
import { statement } from '../../../src/core/statement.js'
import { ReconnectingTarget } from '../../../src/execute/both-sides/reconnecting-target.js'
import { tryPlan } from '../../../src/execute/both-sides/trial.js'
import { duckdb } from '../../../src/targets/profile/duckdb.js'
import { Losses } from '../../../src/triage/confirm/losses.js'
import { buildInternalLoss } from '../../../src/triage/confirm/lost-connection.js'
import { KnownDifferences } from '../../../src/triage/excuse/known/known-differences.js'
import { lyingTarget } from '../../unit/runner/lying-target.js'
import { twoDuckDBs } from '../../unit/runner/two-duckdbs.js'

const two = twoDuckDBs('losses', 1)
const CLOSED = { kind: 'unknown', reason: 'connection-lost', detail: 'it was closed' } as const
const GONE = new TargetLost('subject', 'Nothing listens')

/** Returns the reports for a server that survives five lost connections and then goes down. */
async function leftAfter(isGoneAtOnce: boolean) {
  let isGone = false
  const honest = lyingTarget(two.honest, () => undefined)
  const reset: typeof honest.reset = (scope) =>
    isGone ? Promise.reject(GONE) : honest.reset(scope)
  const { signal } = new AbortController()
  const quiet = { pause: async () => undefined, onAway: () => undefined, onGone: () => undefined }
  const subject = new ReconnectingTarget(
    { ...honest, reset },
    { ...quiet, signal, nowMs: () => 0, awayMsMax: -1 },
  )
  const sides = { reference: two.reference, subject, profile: duckdb }
  const losses = new Losses(sides, [], new KnownDifferences([]), () => undefined)
  const settings = { ...two.settings, onStep: losses.answered.bind(losses) }
  const run = (sql: string) => tryPlan(planOfStatements([statement(sql)]), sides, [], settings)
  for (const number of [1, 2, 3, 4, 5]) {
    await run(`SELECT 'of a case ${number}'`)
    await losses.beyond([], two.settings)
    losses.add(buildInternalLoss([statement(`SELECT ${number}`)], CLOSED))
  }
  if (!isGoneAtOnce) await run('SELECT 0')
  isGone = true
  await expect(run('SELECT 0')).rejects.toBe(GONE)
  return (await losses.left([], two.settings, GONE)).map(({ observed, waiting }) => [
    observed,
    ...statementsOf(waiting.trial.evidence.plan).map(({ sql }) => sql),
  ])
}

test('the lost connection that crashes a server is reported, however many it survived before', async () => {
  expect(await leftAfter(true)).toEqual([
    [expect.stringMatching(/afterward, nothing listens$/), "SELECT 'of a case 5'", 'SELECT 5'],
  ])
})

test('a lost connection that the server survived is not blamed for a later crash', async () => {
  expect(await leftAfter(false)).toEqual([])
})

test('a lost internal statement counts if time runs out, even if the server has recovered', async () => {
  const sides = { reference: two.reference, subject: two.honest, profile: duckdb }
  const counted = async (isBack: boolean) => {
    const losses = new Losses(sides, [], new KnownDifferences([]), () => undefined)
    const settings = { ...two.settings, onStep: losses.answered.bind(losses) }
    const run = () => tryPlan(planOfStatements([statement('SELECT 1')]), sides, [], settings)
    await run()
    losses.add(buildInternalLoss([statement('SELECT 2')], CLOSED))
    if (isBack) await run()
    return (await losses.left([], two.settings, undefined)).length
  }
  expect([await counted(false), await counted(true)]).toEqual([1, 1])
})

const IDS = [0, 1, 2].map((index) => ({ workload: 'w', seed: '1', index }))
const idOf = (index: number) => IDS[index] as CaseId

/** Three workers, whose cases use the same table name, lose their connections at the same moment. */
async function loseThreeWorkers() {
  const subject = lyingTarget(two.honest, (sql) => (sql.includes('AS lost') ? CLOSED : undefined))
  const sides = { reference: two.reference, subject, profile: duckdb }
  const losses = new Losses(sides, [], new KnownDifferences([]), () => undefined)
  const planOf = (index: number) =>
    planOfStatements(
      [
        `CREATE TABLE t AS SELECT ${index} AS i`,
        `SELECT i + ${index} AS lost FROM \${schema}.t`,
      ].map((sql) => statement(sql)),
    )
  const watches = [0, 1, 2].map((index) => losses.watchWorker(idOf(index)))
  for (const [index, { onStep, onLost }] of watches.entries())
    await tryPlan(planOf(index), sides, [], { ...two.settings, onStep, onLost })
  expect(watches.map((watch) => watch.end(false))).toEqual([true, true, true])
  const rerun = async (index: number, isLostAgain: boolean) => {
    losses.from = idOf(index)
    await tryPlan(planOf(index), { ...sides, subject: isLostAgain ? subject : two.honest }, [], {
      ...two.settings,
      onStep: (progress) => losses.answered(progress),
      onLost: (lost) => losses.add(lost),
    })
    return losses.beyond([], two.settings)
  }
  return { losses, rerun }
}

test('if the server is gone, one report names every statement in flight, and its case runs them all', async () => {
  const { losses } = await loseThreeWorkers()
  const [only, ...more] = await losses.left([], two.settings, GONE)
  expect(more).toEqual([])
  for (const index of [0, 1, 2])
    expect(only?.waiting.difference.mismatch.facts?.inFlight?.join()).toContain(
      `w #${index}: SELECT i + ${index} AS lost`,
    )
  const outcomes = only?.waiting.trial.evidence.reference.records.flatMap((one) => one.outcomes)
  expect(outcomes?.filter(({ kind }) => kind === 'error')).toEqual([])
  const results = outcomes?.flatMap((one) =>
    one.kind === 'rows' && one.columns[0]?.name === 'lost' ? one.rows : [],
  )
  expect(results).toEqual([['2'], ['4'], ['0']])
})

test('a case that loses its connection again when it runs alone clears the others', async () => {
  const { rerun } = await loseThreeWorkers()
  const found = [await rerun(0, false), await rerun(1, true), await rerun(2, false)]
  expect(found.flat().map(({ from }) => from.index)).toEqual([1])
})

test('a crash that no case repeats alone still goes to triage', async () => {
  const { rerun } = await loseThreeWorkers()
  const found = [await rerun(0, false), await rerun(1, false), await rerun(2, false)]
  expect(found.flat().map(({ difference }) => difference.mismatch.facts?.inFlight?.length)).toEqual(
    [3],
  )
})
