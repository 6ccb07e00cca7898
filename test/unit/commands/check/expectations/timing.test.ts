import { expect, test } from 'vitest'
import type { CheckResult } from '../../../../../src/commands/check/expectations/check-result.js'
import { isTimingFault } from '../../../../../src/commands/check/expectations/timing.js'
import type { Plan } from '../../../../../src/core/plan.js'

const CONCURRENT: Plan = { sessions: [], steps: [], features: [], clients: [] }

test.each([
  ['an error of ATTACH IF NOT EXISTS', 'all succeed', true],
  ['a second successful ATTACH of one name', 'one succeeds', false],
])('in a race, %s needs evidence that it is more frequent: %j, %s', (_, reference, isFault) => {
  const mismatch = { mismatch: 'outcome', code: 'pooled-statements-race', reference, subject: '' }
  const result = { failure: { mismatch, all: [mismatch] } } as unknown as CheckResult
  expect(isTimingFault(result, { plan: CONCURRENT, timedRuns: 6 })).toBe(isFault)
})
