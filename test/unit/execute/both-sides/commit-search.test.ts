import { expect, test } from 'vitest'
import { type Guess, searchOutcomes } from '../../../../src/execute/both-sides/commit-search.js'

/** Commit `i` adds 2^i, and one query reads the sum, so only the right combination gets any closer. */
function search(count: number, sum: number) {
  return searchOutcomes({
    first: Array.from({ length: count }, () => true),
    explainsAll: ([distance]) => distance === 0,
    tryGuess: async (guess) => ({
      guess,
      run: add(guess),
      distances: [Number(add(guess) !== sum)],
    }),
  })
}

function add(guess: Guess): number {
  return guess.reduce((sum, isApplied, at) => sum + (isApplied ? 2 ** at : 0), 0)
}

test('finds every combination of seven commits', async () => {
  for (let sum = 0; sum < 2 ** 7; sum += 1) expect((await search(7, sum))?.run).toBe(sum)
})

test('finds that all or none of many commits were applied', async () => {
  expect((await search(40, 0))?.run).toBe(0)
  expect((await search(40, 2 ** 40 - 1))?.run).toBe(2 ** 40 - 1)
})

test('keeps the first guess if no combination explains the result', async () => {
  expect(await search(3, -1)).toMatchObject({ run: 7, distances: [1], decidedAt: [-1, -1, -1] })
})

test('decides nothing if it cannot try every combination', async () => {
  expect(await search(12, 0b101010101010)).toBeUndefined()
})
