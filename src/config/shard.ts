import { UsageError } from '../core/errors.js'

/** Parses `3/8`, the third of eight shards. Throws UsageError. */
export function parseShard(text: string, seed: bigint | undefined) {
  const [, part = '', of = ''] = /^\s*(\d+)\s*\/\s*(\d+)\s*$/.exec(text) ?? []
  const shard = { part: Number(part), of: Number(of) }
  if (of === '' || shard.of === 0 || shard.part > shard.of)
    throw new UsageError(
      `--shard "${text}" is not a valid shard`,
      'write it like 3/8 for the third of eight shards; if your CI counts from 0, 0/8 is the same as 8/8',
    )
  if (seed === undefined)
    throw new UsageError(
      '--shard needs --seed, or each shard would generate different cases',
      'give every shard the same seed, such as --seed 1',
    )
  return shard
}
