import { expect, test } from 'vitest'
import { wire } from '../../../../../oracles/wire/wire.js'
import { checkTrial } from '../../../../../src/commands/check/expectations/check-trial.js'
import { compareResults } from '../../../../../src/commands/check/expectations/compare.js'
import { recordExpectations } from '../../../../../src/commands/check/expectations/expectation.js'
import { markUnrecorded } from '../../../../../src/commands/check/expectations/unrecorded.js'
import { type Outcome, TOLERATED, type Violation } from '../../../../../src/core/outcome.js'
import { type Mismatch, verdictOf } from '../../../../../src/core/verdict.js'
import { generic } from '../../../../../src/targets/profile/generic.js'
import { failed } from '../../../oracles/evidence.js'
import { checkEvidence, checkStatement, table } from './results.js'

const RIGHT = table([[1, 10]])
const ERROR = failed('22000', 'bad text')
const BROKEN: Violation = { kind: 'violation', what: 'a message', hex: '54' }

/** Checks a statement whose response may also make a second oracle report this kind of mismatch. */
function check(outcome: Outcome, anomaly?: string) {
  const whole = checkStatement(RIGHT, outcome === BROKEN ? ERROR : outcome).trial.evidence
  // A response that breaks off has no status.
  const records = whole.subject.records.map((one) =>
    outcome === BROKEN ? { ...one, outcomes: [ERROR, BROKEN], status: undefined } : one,
  )
  const { trial } = checkEvidence({ ...whole, subject: { ...whole.subject, records } })
  const mismatches = [anomaly ?? []].flat().map((mismatch) => ({
    kind: 'mismatch',
    mismatch,
    code: `wrong-${mismatch}`,
    stepIndex: 0,
    summary: 'two modes differ',
    reference: 'a',
    subject: 'b',
    ignored: [],
  })) as unknown as Mismatch[]
  const second = { oracle: wire, verdict: verdictOf(mismatches, []) }
  return checkTrial({ ...trial, verdicts: [...trial.verdicts, second] }, generic)
}

function listChanges(now: Outcome, anomaly?: string) {
  const recorded = recordExpectations([check(BROKEN), check(BROKEN)])
  return compareResults(recorded, check(now, anomaly)).map(({ kind, name }) => `${kind} ${name}`)
}

test('a recorded error is no regression if its response no longer breaks off', () => {
  expect(check(BROKEN).get('step 1 other:unexpected-error')?.failure).toBeDefined()
  expect(listChanges(ERROR)).toEqual(['fixed protocol'])
  expect(listChanges(ERROR, 'outcome')).toEqual([
    'fixed protocol',
    'changed outcome/wrong-outcome:step-1',
  ])
})

test('an internal error or wrong data in its place is a regression', () => {
  const internal: Outcome = {
    kind: 'error',
    errorClass: 'internal',
    message: 'INTERNAL Error: bug',
  }
  expect(listChanges(internal)).toContain('regression succeeds')
  expect(listChanges(table([[1, 11]]))).toContain('regression value:2')
  expect(listChanges(ERROR, 'value')).toContain('regression value/wrong-value:step-1')
})

test('a wrong value behind a fault is unrecorded only if the recording ended at that fault', () => {
  const now = check({ ...table([[1, 11]]), [TOLERATED]: [BROKEN] })
  const listKinds = (before: Outcome) => {
    const expectations = recordExpectations([check(before), check(before)])
    const changes = markUnrecorded(compareResults(expectations, now), { expectations }, now)
    return changes.filter(({ name }) => name === 'value:2').map(({ kind }) => kind)
  }
  expect(listKinds(BROKEN)).toEqual(['unrecorded'])
  expect(listKinds({ ...RIGHT, [TOLERATED]: [BROKEN] })).toEqual(['regression'])
  expect(listKinds(ERROR)).toEqual(['regression'])
})
