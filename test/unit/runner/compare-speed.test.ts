import { expect, test } from 'vitest'
import { findSpeedChanges } from '../../../src/runner/compare-speed.js'

const runs = (...times: readonly number[]) => times.map((time) => [1, time])

test('reports a statement that is consistently much slower on either side', () => {
  expect(findSpeedChanges(runs(10, 11, 12), runs(40, 30, 35))).toEqual([
    { stepIndex: 1, referenceMs: 11, subjectMs: 35 },
  ])
  expect(findSpeedChanges(runs(40, 30, 35), runs(10, 11, 12))).toEqual([
    { stepIndex: 1, referenceMs: 35, subjectMs: 11 },
  ])
})

test.each([
  ['a little longer', runs(10, 10, 10), runs(14, 14, 14)],
  ['longer by less than two milliseconds', runs(0.5, 0.5, 0.5), runs(2, 2, 2)],
  ['longer in most runs', runs(10, 10, 40), runs(30, 35, 35)],
  ['an error on one side', runs(30, 35, 40), runs(Number.NaN, Number.NaN, Number.NaN)],
  ['nothing was executed', [], []],
])('no change: %s', (_, reference, subject) => {
  expect(findSpeedChanges(reference, subject)).toEqual([])
})
