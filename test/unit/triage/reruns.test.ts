import { expect, test } from 'vitest'
import { type FailureRate, judgeReruns, rerun } from '../../../src/triage/confirm/reruns.js'

const judgeRate = (recorded: FailureRate, seen: number, of: number) =>
  judgeReruns(recorded, { seen, of }, 24)

/** The exact probability that the reruns report a rise, if each one fails with this probability. */
function computeAlarmChance(recorded: FailureRate, chance: number): number {
  let [open, alarm] = [new Map([[0, 1]]), 0]
  for (let runs = 0; open.size > 0; runs += 1) {
    const next = new Map<number, number>()
    const add = (failed: number, share: number) => next.set(failed, (next.get(failed) ?? 0) + share)
    for (const [failed, share] of open)
      if (judgeRate(recorded, failed, runs) === 'open') {
        add(failed + 1, share * chance)
        add(failed, share * (1 - chance))
      } else if (judgeRate(recorded, failed, runs) === 'confirmed') alarm += share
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
  expect(judgeRate({ failed: 8, runs: 9 }, 0, 0)).toBe('unconfirmed')
})

test.each([
  [undefined, 0, 0, 'confirmed'],
  ['chance', 0, 1, 'open'],
  ['chance', 1, 1, 'confirmed'],
  ['chance', 0, 2, 'unconfirmed'],
  ['timing', 1, 1, 'open'],
  ['timing', 0, 1, 'unconfirmed'],
  ['timing', 2, 2, 'confirmed'],
] as const)('with the doubt %s, %i in %i of two reruns is %s', (doubt, seen, of, answer) => {
  expect(judgeReruns(doubt, { seen, of }, 2)).toBe(answer)
})

test('reruns end at the decision, at the limit, or with a run that was cut short', async () => {
  const collect = (all: (number | undefined)[]) =>
    rerun(async () => all.shift(), { runsMax: 3, isDecided: (results) => results.includes(9) })
  expect(await collect([0, 9, 2])).toEqual([0, 9])
  expect(await collect([0, 1, 2, 3])).toEqual([0, 1, 2])
  expect(await collect([0, undefined, 2])).toEqual([0])
})
