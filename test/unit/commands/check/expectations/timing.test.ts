import { expect, test } from 'vitest'
import { acknowledgedWrites } from '../../../../../oracles/acknowledged-writes/acknowledged-writes.js'
import type { CheckResult } from '../../../../../src/commands/check/expectations/check-result.js'
import { checkTrial } from '../../../../../src/commands/check/expectations/check-trial.js'
import { compareResults } from '../../../../../src/commands/check/expectations/compare.js'
import { recordExpectations } from '../../../../../src/commands/check/expectations/expectation.js'
import { Instability } from '../../../../../src/commands/check/expectations/instability.js'
import { isTimed, isTimingFault } from '../../../../../src/commands/check/expectations/timing.js'
import { buildWrongOutcome } from '../../../../../src/compare/outcome-kinds.js'
import type { ErrorClass } from '../../../../../src/core/error-class.js'
import type { Plan } from '../../../../../src/core/plan.js'
import { type Mismatch, verdictOf } from '../../../../../src/core/verdict.js'
import { generic } from '../../../../../src/targets/profile/generic.js'
import { checkStatement } from './results.js'

const DONE = { kind: 'done', affected: 1 } as const
const CONCURRENT: Plan = { sessions: [], steps: [], features: [], clients: [] }
const TIMED = {
  plan: CONCURRENT,
  timedRuns: 6,
  expectations: new Map(),
  instability: new Instability(),
}

test.each([
  ['an error of ATTACH IF NOT EXISTS', 'all succeed', true],
  ['a second successful ATTACH of one name', 'one succeeds', false],
])('in a race, %s needs evidence that it is more frequent: %j, %s', (_, reference, isFault) => {
  const mismatch = { mismatch: 'outcome', code: 'pooled-statements-race', reference, subject: '' }
  const result = { failure: { mismatch, all: [mismatch] } } as unknown as CheckResult
  expect(isTimingFault(result, TIMED)).toBe(isFault)
})

test.each([
  ['missing-results', true],
  ['missing-error', false],
])('in a race, %s needs such evidence: %s', (code, isFault) => {
  const mismatch = { mismatch: 'outcome', code, reference: '', subject: '' }
  const result = { failure: { mismatch, all: [mismatch] } } as unknown as CheckResult
  expect(isTimingFault(result, TIMED)).toBe(isFault)
})

test.each([
  ['cut-connections', true],
  ['kill-leader', false],
])('a case with the fault %s is recorded more often: %s', (schedule, isRepeated) => {
  const clients = [{ session: 'f1', program: 'faults', args: { schedule }, at: 0 }]
  expect(isTimed({ ...CONCURRENT, clients })).toBe(isRepeated)
})

test.each([
  ['transaction', true],
  ['constraint', true],
  ['io', false],
  ['other', false],
])('a race can cause an error of the class %s: %s', (errorClass, isFault) => {
  const mismatch = { mismatch: 'outcome', code: 'unexpected-error', reference: '', subject: '' }
  const failure = { mismatch, all: [mismatch], errorClass, symptoms: ['unexpected-error'] }
  const result = { name: 'outcome/unexpected-error', failure } as unknown as CheckResult
  expect(isTimingFault(result, TIMED)).toBe(isFault)
})

test('a recorded error of a concurrent client does not hide one of another class', () => {
  const check = (...classes: readonly ErrorClass[]) => {
    const mismatches = classes.map((errorClass): Mismatch => {
      const wrong = buildWrongOutcome(DONE, { kind: 'error', errorClass, message: 'no' })
      return { kind: 'mismatch', ...wrong, stepIndex: undefined, ignored: [] }
    })
    const verdicts = [{ oracle: acknowledgedWrites, verdict: verdictOf(mismatches) }]
    return checkTrial({ ...checkStatement(DONE, DONE).trial, verdicts }, generic)
  }
  const expectations = recordExpectations([check('catalog'), check()])
  const expected = { ...TIMED, expectations, instability: Instability.of(expectations) }
  const changes = compareResults(expectations, check('catalog', 'io'))
  expect(changes).toMatchObject([{ kind: 'regression', name: 'outcome/unexpected-error/io' }])
  expect(changes.some(({ result }) => result && isTimingFault(result, expected))).toBe(false)
})
