import type { Transaction } from '../../src/building-blocks.js'
import { type Contents, NONE } from './contents.js'

/**
 * Bit flags for why one transaction precedes another: the later one overwrites its value (Adya's
 * ww), reads its value (wr), is next in the same session, or overwrites a value that it read (rw).
 */
export const OVERWRITES = 1
export const READS = 2
export const FOLLOWS = 4
export const MISSES = 8

export class Dependencies {
  readonly from: number[] = []
  readonly to: number[] = []
  readonly kinds: number[] = []
  /** The id of the value that causes each dependency. */
  readonly values: number[] = []

  constructor(private readonly excluded: ReadonlySet<number>) {}

  /** Ignores an undefined transaction, which stands for the writer of a key's initial value. */
  add(from: number | undefined, to: number | undefined, kind: number, value: number): void {
    if (from === to || from === undefined || to === undefined) return
    if (this.excluded.has(from) || this.excluded.has(to)) return
    this.from.push(from)
    this.to.push(to)
    this.kinds.push(kind)
    this.values.push(value)
  }
}

/**
 * Selects transactions: `isThere` for those included at all, and `reads` for those whose reads
 * create rw dependencies.
 */
export interface TransactionFilter {
  readonly isThere: (by: number) => boolean
  readonly reads: (by: number) => boolean
}

export function buildDependencies(
  contents: Contents,
  { isThere, reads }: TransactionFilter,
): Dependencies {
  const { writers, next, readers, read, unseen } = contents
  const all = new Dependencies(contents.anomalous)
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

/** Adds session-order dependencies: a session never goes back to an older state, on any node. */
export function addSessions(
  all: Dependencies,
  transactions: readonly Transaction[],
  isOne: (by: number) => boolean,
): void {
  const numbers = new Map(transactions.map((one, by) => [one, by]))
  for (const [by, { after, end }] of transactions.entries())
    if (after && end === 'committed' && isOne(by)) all.add(numbers.get(after), by, FOLLOWS, NONE)
}
