import type { AnsweredWrite, AskedStatement, Mismatch, Row } from '../../src/building-blocks.js'
import {
  buildSessionStates,
  buildStateMatcher,
  formatSums,
  NO_ROWS,
  type SessionStates,
  type Sums,
} from './session-states.js'
import { buildWriteMismatch } from './write-mismatch.js'

export interface ReadRules {
  /** Whether this read may see a state older than the writer's newest acknowledged one. */
  readonly mayLag: (read: AskedStatement, writer: string) => boolean
  /** Whether anything that one session has seen must be visible to every later read, on any node. */
  readonly isOneOrder: boolean
}

/**
 * A read must show each session's rows as they were after one of its writes, and no older than any
 * state already acknowledged or read.
 */
export function* checkConcurrentReads(
  reads: readonly AskedStatement[],
  writes: readonly AnsweredWrite[],
  rules: ReadRules,
): Iterable<Mismatch> {
  const { bySession, owners } = buildSessionStates(writes)
  const seen = new SeenStates(rules.isOneOrder)
  const inOrder = reads.toSorted((a, b) => Number(a.invokedNs - b.invokedNs))
  for (const read of inOrder) {
    const last = read.outcomes.at(-1)
    if (last?.kind !== 'rows') continue
    const sumsByWriter = new Map(
      last.rows.map((row) => [owners.get(row[0] ?? ''), parseCountAndTotal(row)]),
    )
    for (const [writer, states] of bySession) {
      const sums = sumsByWriter.get(writer) ?? NO_ROWS
      const isShown = buildStateMatcher(states, sums, read.completedNs)
      if (!isShown) continue
      const acked = countUntil(states, ({ completedNs }) => completedNs < read.invokedNs) - 1
      const from = Math.max(rules.mayLag(read, writer) ? 0 : acked, seen.before(read, writer))
      const end = countUntil(states, ({ invokedNs }) => invokedNs < read.completedNs)
      const at = states.states.slice(from, end).findIndex(isShown)
      if (at >= 0) seen.add(read, writer, from + at)
      else yield describeWrongSums({ read, writer, sums, isShown, from, end }, states)
    }
  }
}

function parseCountAndTotal([, count, total]: Row): Sums {
  return { count: Number(count), total: Number(total) }
}

/** Counts the leading states that satisfy the predicate, by binary search. */
function countUntil(
  { states }: SessionStates,
  isBefore: (state: SessionStates['states'][number]) => boolean,
): number {
  let [low, high] = [0, states.length]
  while (low < high) {
    const middle = (low + high) >> 1
    const state = states[middle]
    if (state && isBefore(state)) low = middle + 1
    else high = middle
  }
  return low
}

interface Seen {
  readonly completedNs: bigint
  readonly at: number
}

class SeenStates {
  private readonly all = new Map<string, Seen[]>()

  constructor(private readonly isOneOrder: boolean) {}

  add(read: AskedStatement, writer: string, at: number): void {
    const key = this.keyOf(read, writer)
    const own = this.all.get(key)
    const one = { completedNs: read.completedNs, at }
    if (own) own.push(one)
    else this.all.set(key, [one])
  }

  /** Returns the newest state seen by a read that finished before this one began. */
  before(read: AskedStatement, writer: string): number {
    const own = this.all.get(this.keyOf(read, writer)) ?? []
    return own.findLast(({ completedNs }) => completedNs < read.invokedNs)?.at ?? 0
  }

  private keyOf({ session }: AskedStatement, writer: string): string {
    return this.isOneOrder ? writer : `${session} ${writer}`
  }
}

interface WrongSums {
  readonly read: AskedStatement
  readonly writer: string
  readonly sums: Sums
  readonly isShown: (state: Sums) => boolean
  readonly from: number
  readonly end: number
}

function describeWrongSums(
  { read, writer, sums, isShown, from, end }: WrongSums,
  { states }: SessionStates,
): Mismatch {
  const isOld = states.some((state, at) => at < from && isShown(state))
  const right = states.slice(from, end).map(formatSums)
  const summary = isOld
    ? `stale read: ${read.session} read an old version of the rows of ${writer}`
    : `a read returns a state that never existed: ${read.session} read the rows of ${writer}`
  return buildWriteMismatch(
    isOld ? 'stale-read' : 'state',
    { code: isOld ? 'stale-read' : 'unwritten-state', summary },
    {
      right: [...new Set(right)].join(' or '),
      found: formatSums(sums),
    },
  )
}
