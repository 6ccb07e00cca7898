import { expect, test } from 'vitest'
import { isNearClock, parseClockValue } from '../../../src/compare/varying/clock-values.js'

test.each([
  ['2027-01-04 20:32:02.641347', true],
  ['1970-01-01 00:00:01', false],
])('the time %s of a wrong type is near the reference: %s', (text, isNear) => {
  const expected = parseClockValue('2027-01-04 20:32:01.919610+00', false)
  const actual = parseClockValue(`not TIMESTAMP WITH TIME ZONE: ${text}`, false)
  expect(expected && actual && isNearClock(expected, actual, 0)).toBe(isNear)
})
