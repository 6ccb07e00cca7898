import { buildDice, type Dice } from '../../src/generate/dice.js'

/**
 * Mulberry32, for test data that must stay the same when the random numbers of the generators change.
 * Don't pass it to a generator.
 */
export function fixedDiceOf(seed: number): Dice {
  let state = seed | 0
  return buildDice((limit) => {
    state = (state + 0x6d2b79f5) | 0
    let bits = Math.imul(state ^ (state >>> 15), 1 | state)
    bits = (bits + Math.imul(bits ^ (bits >>> 7), 61 | bits)) ^ bits
    return Math.floor((((bits ^ (bits >>> 14)) >>> 0) / 2 ** 32) * limit)
  })
}
