import { expect, test } from 'vitest'
import { TargetLost } from '../../../src/core/errors.js'
import { planOfStatements, statementsOf } from '../../../src/core/plan.js'
import { statement } from '../../../src/core/statement.js'
import { ReconnectingTarget } from '../../../src/execute/both-sides/reconnecting-target.js'
import { tryPlan } from '../../../src/execute/both-sides/trial.js'
import { duckdb } from '../../../src/targets/profile/duckdb.js'
import { KnownDifferences } from '../../../src/triage/accepted/known-differences.js'
import { Losses } from '../../../src/triage/losses.js'
import { buildInternalLoss } from '../../../src/triage/own-losses.js'
import { lyingTarget } from '../../unit/runner/lying-target.js'
import { twoDuckDBs } from '../../unit/runner/two-duckdbs.js'

const two = twoDuckDBs('losses')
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
    [expect.stringMatching(/since then nothing listens$/), "SELECT 'of a case 5'", 'SELECT 5'],
  ])
})

test('a lost connection that the server survived is not blamed for a later crash', async () => {
  expect(await leftAfter(false)).toEqual([])
})

test('a lost internal statement does not count if time runs out and the server has recovered', async () => {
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
  expect([await counted(false), await counted(true)]).toEqual([1, 0])
})
