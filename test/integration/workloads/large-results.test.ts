import { expect, test } from 'vitest'
import { statementsOf } from '../../../src/core/plan.js'
import { planOf } from '../../../src/generate/sample.js'
import { caseSeed } from '../../../src/generate/seed.js'
import { largeResults } from '../../../workloads/large-results/large-results.js'
import { runInProcess } from '../../unit/workloads/in-process.js'

const PLAN_COUNT = 100

const plans = Array.from({ length: PLAN_COUNT }, (_, index) =>
  planOf(
    largeResults,
    { supports: () => true, maxSteps: 60 },
    caseSeed(7n, largeResults.name, index),
  ),
)

test('every declared feature is reached, and no other', () => {
  const reached = new Set(plans.flatMap(({ features }) => features))
  expect([...reached].sort()).toEqual([...largeResults.features].sort())
})

test('only the last statement has a large result', () => {
  const isLarge = ({ sql }: { readonly sql: string }) => /65\d{3}::BIGINT|1048576/.test(sql)
  for (const plan of plans) {
    expect(statementsOf(plan).map(isLarge).indexOf(true)).toBe(plan.steps.length - 1)
  }
})

test('without any capability, results are read in text format and without paging', () => {
  const bare = { supports: () => false, maxSteps: 60 }
  const some = Array.from({ length: 20 }, (_, index) => planOf(largeResults, bare, BigInt(index)))
  expect(some.flatMap(statementsOf).filter(({ wire }) => wire !== undefined)).toEqual([])
})

test('every statement succeeds on DuckDB', async () => {
  const answers = await Promise.all(plans.slice(0, 4).map((plan) => runInProcess(plan)))
  expect(answers.flat().filter(({ got }) => got !== 'ok')).toEqual([])
})
