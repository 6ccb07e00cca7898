import { expect, test } from 'vitest'
import { differential } from '../../oracles/differential/differential.js'
import type { Plan } from '../../src/core/plan.js'
import type { Capability } from '../../src/core/profile.js'
import { tryPlan } from '../../src/execute/both-sides/trial.js'
import { planOf } from '../../src/generate/sample.js'
import { drivers } from '../../workloads/drivers/drivers.js'
import { DRIVERS, loadRecording } from '../../workloads/drivers/recordings.js'
import { buildRecordingPlan } from '../../workloads/drivers/world.js'
import type { Postgres } from './server.js'
import { hitsUpstreamBug, openWithDuckDB, settingsOf } from './workload.js'

const CASES = 5

/** The driver traffic was recorded on PostgreSQL, so a real PostgreSQL must handle it without mismatches. */
export function recordedDrivers(postgres: Postgres): void {
  const opened = openWithDuckDB(postgres)
  const supports = (one: Capability) => opened().profile.capabilities.has(one)
  const context = { supports, maxSteps: 60 }

  async function mismatchIn(plan: Plan) {
    const trial = await tryPlan(plan, opened(), [differential], settingsOf(CASES))
    if (hitsUpstreamBug(trial)) return undefined
    return trial.verdicts.find(({ verdict }) => verdict.kind === 'mismatch')?.verdict
  }

  test.each(DRIVERS)('%s', async (name) => {
    expect(await mismatchIn(buildRecordingPlan(loadRecording(name), supports))).toBeUndefined()
  })

  test.each(Array.from({ length: CASES }, (_, seed) => seed))('seed %i', async (seed) => {
    expect(await mismatchIn(planOf(drivers, context, BigInt(seed)))).toBeUndefined()
  })
}
