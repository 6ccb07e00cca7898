import { afterAll, beforeAll, expect, test } from 'vitest'
import { MutantSides } from '../../bench/mutant-runs/mutant-sides.js'
import { contextOf } from '../../bench/mutant-runs/one-campaign.js'
import { INVESTIGATION } from '../../bench/sides.js'
import { differential } from '../../oracles/differential/differential.js'
import { parseCase, printCase } from '../../src/cases/case-file.js'
import { mapStatements, type Plan, planOfStatements, statementsOf } from '../../src/core/plan.js'
import { type Statement, statement } from '../../src/core/statement.js'
import { executeOnTarget } from '../../src/execute/both-sides/one-side.js'
import { tryPlan } from '../../src/execute/both-sides/trial.js'
import { planOf } from '../../src/generate/sample.js'
import type { MutantName } from '../../src/mutants/mutants.js'
import { nodePostgres } from '../../workloads/node-postgres/node-postgres.js'
import { readStoredCase } from './stored-case.js'

const { settings } = INVESTIGATION
const wire = { client: 'node-postgres' } as const

let mutants: MutantSides
let plans: readonly Plan[]
beforeAll(async () => {
  mutants = await MutantSides.open({ nodes: 1 })
  const context = contextOf(await mutants.with(undefined))
  plans = Array.from({ length: 4 }, (_, seed) => planOf(nodePostgres, context, BigInt(seed)))
})
afterAll(() => mutants.close())

async function judge(plan: Plan, mutant?: MutantName) {
  const { verdicts } = await tryPlan(plan, await mutants.with(mutant), [differential], settings)
  return verdicts[0]?.verdict
}

async function execute(statements: readonly Statement[], timeoutMs = settings.timeoutMs) {
  const { subject, profile } = await mutants.with(undefined)
  const options = { scope: settings.nextScope(), oracles: [], profile }
  const { records } = await executeOnTarget(planOfStatements(statements), subject, {
    ...options,
    settings: { ...settings, timeoutMs },
  })
  return records.map(({ outcomes }) => outcomes.at(-1))
}

test('every statement of the workload uses the client, also after a trip through a case file', () => {
  for (const plan of plans) {
    expect(statementsOf(plan).filter((one) => one.wire?.client !== 'node-postgres')).toEqual([])
    expect(parseCase(printCase({ header: {}, plan }), 'case.sql').plan.steps).toEqual(plan.steps)
  }
})

test('the workload passes on a healthy lab', async () => {
  for (const plan of plans) expect(await judge(plan)).toMatchObject({ kind: 'agree' })
})

test.each<[MutantName, string]>([
  ['timestamp-with-t', 'node-postgres reads'],
  ['list-in-brackets', 'node-postgres reads'],
  ['prepared-keeps-first-answer', ''],
])('the client detects %s', async (mutant, summary) => {
  const plan = mapStatements(readStoredCase(mutant).plan, (one) => ({ ...one, wire }))
  expect(await judge(plan)).toMatchObject({ kind: 'agree' })
  expect(await judge(plan, mutant)).toMatchObject({
    kind: 'mismatch',
    summary: expect.stringContaining(summary),
  })
})

test('an exception in the client is an outcome, and named statements still work afterward', async () => {
  const named = statement('SELECT 1 AS i', { delivery: 'prepared' })
  const invalid = statement("SELECT 'NaN'::JSON AS j")
  const one = { kind: 'rows', rows: [['1']] }
  expect(
    await execute([{ ...named, wire }, named, invalid, { ...invalid, wire }, { ...named, wire }]),
  ).toMatchObject([one, one, { kind: 'rows' }, { kind: 'violation' }, one])
})

test('the guard, timeouts and cancel requests apply to the client', async () => {
  const endless = 'SELECT count(*) FROM range(1000000000000) AS r(i) WHERE i % 7 = 8'
  expect(
    await execute([
      statement('SET GLOBAL threads = 1', { wire }),
      statement(endless, { wire: { ...wire, cancelAfterMs: 20 } }),
      statement('SELECT 1', { wire }),
    ]),
  ).toMatchObject([{ errorClass: 'not-sent' }, { errorClass: 'interrupt' }, { kind: 'rows' }])
  expect(await execute([statement(endless, { wire })], 100)).toMatchObject([{ reason: 'timeout' }])
})
