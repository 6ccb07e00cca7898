import { expect, test } from 'vitest'
import type { Plan } from '../../../../src/core/plan.js'
import type { Oracle } from '../../../../src/core/verdict.js'
import { listOracleChecks } from '../../../../src/execute/both-sides/oracle-checks.js'

const createPlan = (): Plan => ({ sessions: [], steps: [], features: [] })
const OPTIONS = { most: 1, isAlone: false }

function createCountingOracle() {
  const calls: unknown[] = []
  const oracle: Oracle = {
    name: 'counting',
    summary: 'Records how its checks are built.',
    checks: (_, most, isAlone) => {
      calls.push([most, isAlone])
      return []
    },
    judge: () => ({ kind: 'agree', ignored: [] }),
  }
  return { oracle, calls }
}

test('builds the checks of a plan once, and again for other options', () => {
  const { oracle, calls } = createCountingOracle()
  const plan = createPlan()
  listOracleChecks(oracle, plan, OPTIONS)
  listOracleChecks(oracle, plan, OPTIONS)
  listOracleChecks(oracle, plan, { most: 500, isAlone: false })
  listOracleChecks(oracle, plan, { most: 500, isAlone: true })
  expect(calls).toEqual([
    [1, false],
    [500, false],
    [500, true],
  ])
})

test('forgets the checks of old plans', () => {
  const { oracle, calls } = createCountingOracle()
  const plans = Array.from({ length: 100 }, createPlan)
  for (const plan of [...plans, ...plans.slice(0, 1)]) listOracleChecks(oracle, plan, OPTIONS)
  expect(calls).toHaveLength(101)
})
