import type { Transaction } from '../../src/building-blocks.js'
import { type Contents, NONE } from './contents.js'

/**
 * Why one transaction comes before another: the other one overwrites its value, reads it, is the next one of the same
 * session, or overwrites what it has read. These are Adya's ww, wr and rw.
 */
export const OVERWRITES = 1
export const READS = 2
export const FOLLOWS = 4
export const MISSES = 8

export class Dependencies {
  readonly from: number[] = []
  readonly to: number[] = []
  readonly kinds: number[] = []
  /** By the number of a value, because of which it is so. */
  readonly values: number[] = []

  /** Undefined stands for whoever wrote the first value of a key. */
  add(from: number | undefined, to: number | undefined, kind: number, value: number): void {
    if (from === to || from === undefined || to === undefined) return
    this.from.push(from)
    this.to.push(to)
    this.kinds.push(kind)
    this.values.push(value)
  }
}

/** Who takes part: `reads` says whose reads prove an order, and `isThere` whose exist at all. */
export interface Part {
  readonly isThere: (by: number) => boolean
  readonly reads: (by: number) => boolean
}

export function dependenciesIn(contents: Contents, { isThere, reads }: Part): Dependencies {
  const { writers, next, readers, read, unseen } = contents
  const all = new Dependencies()
  for (let value = 0; value < next.length; value += 1) {
    const after = next[value]
    if (after !== undefined) all.add(writers[value], writers[after], OVERWRITES, after)
  }
  for (let at = 0; at < readers.length; at += 1) {
    const [by, value] = [readers[at] as number, read[at] as number]
    if (!isThere(by)) continue
    all.add(writers[value], by, READS, value)
    if (!reads(by)) continue
    const after = next[value]
    if (after !== undefined) all.add(by, writers[after], MISSES, after)
    for (const one of unseen.get(value) ?? []) all.add(by, writers[one], MISSES, one)
  }
  return all
}

/** A session never goes back to an older state, whatever node it is on. */
export function addSessions(
  all: Dependencies,
  transactions: readonly Transaction[],
  isOne: (by: number) => boolean,
): void {
  const numbers = new Map(transactions.map((one, by) => [one, by]))
  for (const [by, { after, end }] of transactions.entries())
    if (after && end === 'committed' && isOne(by)) all.add(numbers.get(after), by, FOLLOWS, NONE)
}
