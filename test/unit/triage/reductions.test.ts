import { expect, test } from 'vitest'
import { planOfSessions } from '../../../src/core/plan.js'
import { losesSharedRollback } from '../../../src/triage/group/reductions.js'

const plan = (script: string) =>
  planOfSessions(script.split('; ').map((step) => [step.charAt(0), step.slice(2)]))

test.each([
  ['a BEGIN; b DELETE FROM t', true],
  ['a BEGIN; b DELETE FROM t; a ROLLBACK', false],
  ['b DELETE FROM t', false],
])('the reduced case %s cannot be repeated by hand: %s', (reduced, isLost) => {
  const whole = plan('a BEGIN; a FROM t; b DELETE FROM t; a ROLLBACK')
  expect(losesSharedRollback(whole, plan(reduced))).toBe(isLost)
})
