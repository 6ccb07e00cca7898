import { expect, test } from 'vitest'
import { catalogConvergence } from '../../../oracles/catalog-convergence/catalog-convergence.js'
import { noStall } from '../../../oracles/no-stall/no-stall.js'
import { sessionIsolation } from '../../../oracles/session-isolation/session-isolation.js'
import { tryPlan } from '../../../src/execute/both-sides/trial.js'
import { summarizeClientLoad } from '../../../src/runner/events/client-load.js'
import { duckdb } from '../../../src/targets/profile/duckdb.js'
import { attachStormWithSessions } from '../../../workloads/attach-storm/at-once/concurrent-storm.js'
import { twoDuckDBs } from '../../unit/runner/two-duckdbs.js'
import { sampleOf } from '../../unit/workloads/samples.js'

const SESSIONS = 5
const sides = twoDuckDBs('storm')
const programs = new Map(attachStormWithSessions.programs?.map((one) => [one.name, one]))
const clients = { writers: undefined, commits: undefined, sessions: SESSIONS }
const context = { supports: () => true, maxSteps: 80, clients }

test('concurrent sessions attach a database each and disconnect, and all oracles agree', async () => {
  const { reference, honest, settings } = sides
  // In a burst, no session waits for a fixed time.
  const plan = sampleOf(attachStormWithSessions, context).withFeatures('burst').at(0)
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
