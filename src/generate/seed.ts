import { createHash } from 'node:crypto'
import { clip } from '../core/clip.js'
import { assert, UsageError } from '../core/errors.js'

const SEED_MAX = 2n ** 64n - 1n
const SPELLING = /^(?:\d+|0x[0-9a-f]+)$/i

/** Parses a 64-bit seed, written in decimal or as 0x... Throws UsageError for any other text. */
export function parseSeed(text: string): bigint {
  const seed = SPELLING.test(text) ? BigInt(text) : undefined
  if (seed === undefined || seed > SEED_MAX) {
    throw new UsageError(
      `"${clip(text, 80)}" is not a seed`,
      'use an integer from 0 to 18446744073709551615, or 0x and up to 16 hexadecimal digits',
    )
  }
  return seed
}

/** The first 64 bits of a SHA-256 of all parts with their types, in order: "ab","c" differs from "a","bc". */
export function deriveSeed(...parts: readonly (string | number | bigint)[]): bigint {
  const hash = createHash('sha256')
  for (const part of parts) {
    const bytes = Buffer.from(`${typeof part}:${part}`, 'utf8')
    hash.update(`${bytes.length};`).update(bytes)
  }
  return hash.digest().readBigUInt64BE(0)
}

/**
 * Derives the seed of one case. It does not depend on sharding or worker order, so "case #1817" is
 * the same case everywhere.
 */
export function caseSeed(campaign: bigint, workload: string, index: number): bigint {
  assert(Number.isSafeInteger(index) && index >= 0, `case index ${index} is not a natural number`)
  return deriveSeed(campaign, workload, index)
}
