import { expect, test } from 'vitest'
import {
  type FailureRate,
  hasRisen,
  needsMoreRuns,
} from '../../../../../src/commands/check/expectations/failure-rate.js'

/** The exact probability that the reruns report a rise, if each one fails with this probability. */
function computeAlarmChance(recorded: FailureRate, chance: number): number {
  let [open, alarm] = [new Map([[0, 1]]), 0]
  for (let runs = 0; open.size > 0; runs += 1) {
    const next = new Map<number, number>()
    const add = (failed: number, share: number) => next.set(failed, (next.get(failed) ?? 0) + share)
    for (const [failed, share] of open)
      if (needsMoreRuns(recorded, { failed, runs })) {
        add(failed + 1, share * chance)
        add(failed, share * (1 - chance))
      } else if (hasRisen(recorded, { failed, runs })) alarm += share
    open = next
  }
  return alarm
}

test.each([1, 2, 3, 4])('a failure in %i of 9 runs that becomes constant has risen', (failed) => {
  expect(computeAlarmChance({ failed, runs: 9 }, 1)).toBe(1)
})

test.each([1, 2, 3, 4, 5, 6, 7, 8])('an unchanged rate of %i in 9 seldom looks risen', (failed) => {
  expect(computeAlarmChance({ failed, runs: 9 }, failed / 9)).toBeLessThan(0.001)
})

test('a failure that was almost constant needs no reruns', () => {
  expect(needsMoreRuns({ failed: 8, runs: 9 }, { failed: 0, runs: 0 })).toBe(false)
})
