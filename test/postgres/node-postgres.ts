import { expect, test } from 'vitest'
import { differential } from '../../oracles/differential/differential.js'
import type { Capability } from '../../src/core/profile.js'
import { tryPlan } from '../../src/execute/both-sides/trial.js'
import { planOf } from '../../src/generate/sample.js'
import { nodePostgres } from '../../workloads/node-postgres/node-postgres.js'
import type { Postgres } from './server.js'
import { hitsUpstreamBug, openWithDuckDB, settingsOf } from './workload.js'

const CASES = 5

/** node-postgres is written for PostgreSQL, so a mismatch here is a false finding. */
export function realNodePostgres(postgres: Postgres): void {
  const opened = openWithDuckDB(postgres)
  const supports = (one: Capability) => opened().profile.capabilities.has(one)

  test.each(Array.from({ length: CASES }, (_, seed) => seed))('seed %i', async (seed) => {
    const plan = planOf(nodePostgres, { supports, maxSteps: 60 }, BigInt(seed))
    const trial = await tryPlan(plan, opened(), [differential], settingsOf(seed))
    if (hitsUpstreamBug(trial)) return
    expect(trial.verdicts).toMatchObject([{ verdict: { kind: 'agree' } }])
  })
}
