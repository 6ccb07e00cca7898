import { expect, onTestFinished, test } from 'vitest'
import { runBenchCampaign } from '../../bench/mutant-runs/one-campaign.js'
import { openBoth } from '../../bench/sides.js'
import { buildSmokeChecks } from '../../workloads/smoke/smoke-checks.js'
import { defineFixedWorkload } from '../harness/fixed-workload.js'

/** The mutants draw their wrong results from a fixed sequence, in which these are enough. */
const CASES = 40

const QUERIES = defineFixedWorkload('queries', 'SELECT 7 AS v;\n'.repeat(20))

test.each([
  ['value-wrong-at-times', ['value']],
  ['row-lost-at-times', ['row-count']],
  ['tag-wrong-at-times', ['tag']],
])('a run reports one wrong result in fifty: %s', async (mutant, kinds) => {
  const opened = await openBoth(`lab:nodes=1,mutant=${mutant}`)
  onTestFinished(() => opened.close())
  const { events } = await runBenchCampaign(opened, {
    seed: 3n,
    cases: CASES,
    workloads: [QUERIES],
    maxFindings: 1,
    reduceBudgetMs: 0,
  })
  const [found] = events.filter((event) => event.type === 'finding-opened')
  expect(kinds).toContain(found?.mismatch.mismatch)
})

test('the smoke checks detect one stale result in fifty', { tags: 'slow' }, async () => {
  const opened = await openBoth('lab:nodes=1,mutant=stale-at-times')
  onTestFinished(() => opened.close())
  const { events } = await runBenchCampaign(opened, {
    seed: 3n,
    smokeChecks: buildSmokeChecks(() => true),
    workloads: [QUERIES],
    cases: 1,
    maxFindings: 1,
    reduceBudgetMs: 0,
  })
  const [found] = events.filter((event) => event.type === 'finding-opened')
  expect(found).toMatchObject({ workload: 'questions', mismatch: { mismatch: 'value' } })
})
