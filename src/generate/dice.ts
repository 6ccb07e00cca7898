import { assert } from '../core/errors.js'

/** A pseudo-random generator whose decisions depend only on a 32-bit seed. */
export interface Dice {
  /** An integer from 0 to `limit` - 1. */
  below(limit: number): number
  chance(parts: number, whole: number): boolean
  pick<T>(list: readonly T[]): T
}

/** Mulberry32: small, fast, and good enough to choose from short lists. */
export function diceOf(salt: number): Dice {
  let state = salt | 0
  const below = (limit: number): number => {
    assert(limit > 0, 'the limit of a random draw must be positive')
    state = (state + 0x6d2b79f5) | 0
    let bits = Math.imul(state ^ (state >>> 15), 1 | state)
    bits = (bits + Math.imul(bits ^ (bits >>> 7), 61 | bits)) ^ bits
    return Math.floor((((bits ^ (bits >>> 14)) >>> 0) / 2 ** 32) * limit)
  }
  return buildDice(below)
}

/** Derives every kind of decision from a source of integers. */
export function buildDice(below: Dice['below']): Dice {
  return {
    below,
    chance: (parts, whole) => below(whole) < parts,
    pick: (list) => list[below(list.length)] as (typeof list)[number],
  }
}
