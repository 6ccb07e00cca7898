import { expect, test } from 'vitest'
import { planOf } from '../../../src/generate/sample.js'
import { nodePostgres } from '../../../workloads/node-postgres/node-postgres.js'

test('plans reach every declared feature and no other, within the step limit', () => {
  const context = { supports: () => true, maxSteps: 30 }
  const plans = Array.from({ length: 30 }, (_, seed) => planOf(nodePostgres, context, BigInt(seed)))
  const reached = new Set(plans.flatMap(({ features }) => features))
  expect([...reached].sort()).toEqual([...nodePostgres.features].sort())
  expect(Math.max(...plans.map(({ steps }) => steps.length))).toBeLessThanOrEqual(context.maxSteps)
})
