import { expect, test } from 'vitest'
import { catalogConvergence } from '../../../oracles/catalog-convergence/catalog-convergence.js'
import { noStall } from '../../../oracles/no-stall/no-stall.js'
import { sessionIsolation } from '../../../oracles/session-isolation/session-isolation.js'
import { tryPlan } from '../../../src/execute/both-sides/trial.js'
import { planOf } from '../../../src/generate/sample.js'
import { summarizeClientLoad } from '../../../src/runner/events/client-load.js'
import { duckdb } from '../../../src/targets/profile/duckdb.js'
import { attachStormWithSessions } from '../../../workloads/attach-storm/at-once/concurrent-storm.js'
import { twoDuckDBs } from '../../unit/runner/two-duckdbs.js'

const SESSIONS = 5
const sides = twoDuckDBs('storm')
const programs = new Map(attachStormWithSessions.programs?.map((one) => [one.name, one]))
const clients = { writers: undefined, commits: undefined, sessions: SESSIONS }
const context = { supports: () => true, maxSteps: 80, clients }

test('concurrent sessions attach a database each and disconnect, and all oracles agree', async () => {
  const { reference, honest, settings } = sides
  const plan = planOf(attachStormWithSessions, context, 1n)
  const { verdicts, evidence } = await tryPlan(
    plan,
    { reference, subject: honest, profile: duckdb },
    [sessionIsolation, catalogConvergence, noStall],
    { ...settings, programs },
  )
  expect(verdicts.map(({ verdict }) => verdict)).toEqual(
    verdicts.map(() => ({ kind: 'agree', ignored: [] })),
  )
  expect(verdicts.length).toBe(3)
  const load = evidence.concurrent && summarizeClientLoad(evidence.concurrent)
  expect(load?.connections).toBeGreaterThan(SESSIONS)
  expect(load?.waits.filter(({ failed }) => failed > 0)).toEqual([])
})

test('a seed gives the same storm, with the requested number of sessions', () => {
  const plans = [3n, 3n, 4n, 5n, 6n, 7n, 8n].map((seed) =>
    planOf(attachStormWithSessions, context, seed),
  )
  expect(plans[0]).toEqual(plans[1])
  expect(new Set(plans.flatMap(({ features }) => features)).size).toBeGreaterThan(1)
  for (const { sessions } of plans)
    expect(sessions.filter(({ name }) => /^s\d/.test(name)).length).toBe(SESSIONS)
})
