import { expect, test } from 'vitest'
import { acknowledgedWrites } from '../../../oracles/acknowledged-writes/acknowledged-writes.js'
import { writesIn } from '../../../src/compare/answered-writes.js'
import { tryPlan } from '../../../src/execute/both-sides/trial.js'
import { planOf } from '../../../src/generate/sample.js'
import { duckdb } from '../../../src/targets/profile/duckdb.js'
import { writeBursts } from '../../../workloads/write-bursts/write-bursts.js'
import { twoDuckDBs } from '../../unit/runner/two-duckdbs.js'

const sides = twoDuckDBs('bursts')
const programs = new Map(writeBursts.programs?.map((one) => [one.name, one]))
const clients = { writers: undefined, commits: 101, sessions: 5 }
const context = { supports: () => true, maxSteps: 80, clients }

test('sessions write concurrently, and every write is accounted for', async () => {
  const { reference, honest, settings } = sides
  const plan = planOf(writeBursts, context, 1n)
  const { verdicts, evidence } = await tryPlan(
    plan,
    { reference, subject: honest, profile: duckdb },
    [acknowledgedWrites],
    { ...settings, programs },
  )
  expect(verdicts.map(({ verdict }) => verdict)).toEqual([{ kind: 'agree', ignored: [] }])
  const writes = writesIn(evidence.concurrent?.clients.flat() ?? [])
  expect(writes).toHaveLength(clients.commits)
  expect(new Set(writes.map(({ session }) => session)).size).toBe(clients.sessions)
  expect(new Set(writes.map(({ expected }) => expected.kind)).size).toBe(3)
  expect(writes.filter(({ end }) => end === 'unknown')).toEqual([])
})
