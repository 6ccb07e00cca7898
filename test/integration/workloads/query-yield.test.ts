import { expect, test } from 'vitest'
import { statementsOf } from '../../../src/core/plan.js'
import { planOf } from '../../../src/generate/sample.js'
import { caseSeed } from '../../../src/generate/seed.js'
import { queries } from '../../../workloads/queries/queries.js'
import { runInProcess } from '../../unit/workloads/in-process.js'

const CONTEXT = { supports: () => true, maxSteps: 80 }
const plans = Array.from({ length: 100 }, (_, index) =>
  planOf(queries, CONTEXT, caseSeed(3n, queries.name, index)),
)

test.each([
  'parquet-scan',
  'altered-table',
  'any-write',
  'uncommitted-changes',
  'reopen',
  'operator-settings',
])('in cases with %s, few queries fail and most return rows', async (feature) => {
  const results: string[] = []
  for (const plan of plans.filter(({ features }) => features.includes(feature)).slice(0, 3)) {
    const [statements, answers] = [statementsOf(plan), await runInProcess(plan)]
    expect(answers.filter((one) => one.expect && one.expect !== one.got)).toEqual([])
    for (const [at, { got, detail }] of answers.entries())
      if (statements[at]?.compare)
        results.push(got !== 'ok' ? 'error' : detail.includes('[') ? 'rows' : 'empty')
  }
  const share = (kind: string) => results.filter((one) => one === kind).length / results.length
  expect(share('error')).toBeLessThan(0.05)
  expect(share('rows')).toBeGreaterThan(0.6)
})

test('no outer join runs while IEJoin is forced, because it can crash the server', () => {
  const forced = plans.flatMap((plan) => {
    const script = statementsOf(plan)
      .map(({ sql }) => sql)
      .join('; ')
    return /SET merge_join_threshold.*RESET merge_join_threshold/is.exec(script) ?? []
  })
  expect(forced.join()).toMatch(/\bJOIN\b/)
  expect(forced.join()).not.toMatch(/\b(?:LEFT|RIGHT|FULL|OUTER) JOIN\b/i)
})
