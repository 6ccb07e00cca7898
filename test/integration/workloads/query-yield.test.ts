import { expect, test } from 'vitest'
import { statementsOf } from '../../../src/core/plan.js'
import { queries } from '../../../workloads/queries/queries.js'
import { checkOnGrowingSample, sampleOf } from '../../unit/workloads/samples.js'
import { listUnexpected, Runs } from './plan-runs.js'

test.each([
  'parquet-scan',
  'altered-table',
  'any-write',
  'uncommitted-changes',
  'reopen',
  'operator-settings',
])('in cases with %s, few queries fail and most return rows', (feature) => {
  const runs = new Runs(sampleOf(queries).withFeatures(feature))
  return checkOnGrowingSample(3, async (count) => {
    const results: string[] = []
    for (const { plan, answers } of await runs.take(count)) {
      const statements = statementsOf(plan)
      expect(listUnexpected(answers)).toEqual([])
      for (const [at, { got, detail }] of answers.entries())
        if (statements[at]?.compare)
          results.push(got !== 'ok' ? 'error' : detail.includes('[') ? 'rows' : 'empty')
    }
    const share = (kind: string) => results.filter((one) => one === kind).length / results.length
    expect(share('error')).toBeLessThan(0.05)
    expect(share('rows')).toBeGreaterThan(0.6)
  })
})
