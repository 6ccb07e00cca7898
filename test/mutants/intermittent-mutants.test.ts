import { expect, onTestFinished, test } from 'vitest'
import { runBenchCampaign } from '../../bench/mutant-runs/one-campaign.js'
import { openBoth } from '../../bench/sides.js'
import { WORKLOADS } from '../../src/runner/registry.js'
import { buildSmokeChecks } from '../../workloads/smoke/smoke-checks.js'

/** Most are found in the first ten cases, whatever the seed. */
const CASES = 40

/**
 * With concurrent clients, scheduling decides which result the mutant corrupts. Clients also act on
 * what they read, so a wrong value can first show as any kind of mismatch.
 */
const SEQUENTIAL = WORKLOADS.filter(({ programs }) => !programs)

// On several nodes, the mutant may first corrupt the read of one node, which is a different kind of mismatch.
test.each([
  ['value-wrong-at-times', ['value']],
  ['row-lost-at-times', ['row-count', 'value']],
  ['tag-wrong-at-times', ['tag']],
])('detects one wrong result in fifty: %s', async (mutant, kinds) => {
  const opened = await openBoth(`lab:nodes=1,mutant=${mutant}`)
  onTestFinished(() => opened.close())
  const { events } = await runBenchCampaign(opened, {
    seed: 3n,
    cases: CASES,
    workloads: SEQUENTIAL,
    maxFindings: 1,
    reduceBudgetMs: 0,
  })
  const [found] = events.filter((event) => event.type === 'finding-opened')
  expect(kinds).toContain(found?.mismatch.mismatch)
})

test('the smoke checks detect one stale result in fifty', async () => {
  const opened = await openBoth('lab:mutant=stale-at-times')
  onTestFinished(() => opened.close())
  const { events } = await runBenchCampaign(opened, {
    seed: 3n,
    smokeChecks: buildSmokeChecks(() => true),
    cases: 1,
    maxFindings: 1,
    reduceBudgetMs: 0,
  })
  const [found] = events.filter((event) => event.type === 'finding-opened')
  expect(found).toMatchObject({ workload: 'questions', mismatch: { mismatch: 'value' } })
})
