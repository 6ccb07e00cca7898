import type { AnsweredWrite } from '../../src/building-blocks.js'

/** The count and value total of one session's rows, or the change that a write makes to both. */
export interface Sums {
  readonly count: number
  readonly total: number
}

export const NO_ROWS: Sums = { count: 0, total: 0 }

/** The rows of one session after one of its acknowledged writes. */
interface SessionState extends Sums {
  /**
   * When the write that produced this state was sent and answered. Both are 0 for the initial empty
   * state.
   */
  readonly invokedNs: bigint
  readonly completedNs: bigint
}

/** The change that an unanswered write makes if it was applied. */
interface PossibleChange extends Sums {
  readonly invokedNs: bigint
}

export interface SessionStates {
  readonly states: readonly SessionState[]
  readonly possible: readonly PossibleChange[]
}

/** With more unanswered writes than this, almost any sums would be valid. */
const POSSIBLE_MAX = 8

/**
 * Returns a predicate for the states in which a read that ended at `completedNs` could show these
 * sums. Returns undefined if too many writes are unanswered to tell.
 */
export function buildStateMatcher(
  { possible }: SessionStates,
  { count, total }: Sums,
  completedNs: bigint,
): ((state: Sums) => boolean) | undefined {
  const before = possible.filter(({ invokedNs }) => invokedNs < completedNs)
  if (before.length > POSSIBLE_MAX) return undefined
  const reach = (left: Sums, at: number): boolean => {
    const next = before[at]
    if (!next) return left.count === 0 && left.total === 0
    const without = { count: left.count - next.count, total: left.total - next.total }
    return reach(left, at + 1) || reach(without, at + 1)
  }
  return (state) => reach({ count: count - state.count, total: total - state.total }, 0)
}

export function formatSums({ count, total }: Sums): string {
  return count === 0 ? 'no rows' : `${count} rows, sum ${total}`
}

export function buildSessionStates(writes: readonly AnsweredWrite[]): {
  readonly bySession: ReadonlyMap<string, SessionStates>
  readonly owners: ReadonlyMap<string, string>
} {
  const builders = new Map<string, StatesBuilder>()
  const owners = new Map<string, string>()
  for (const write of writes) {
    const { session, expected } = write
    const builder = builders.getOrInsertComputed(session, () => new StatesBuilder())
    if (expected.kind !== 'changes') continue
    for (const { key } of expected.rows) owners.set(key, session)
    builder.add(write, expected.rows)
  }
  return { bySession: builders, owners }
}

class StatesBuilder implements SessionStates {
  readonly states: SessionState[] = [{ ...NO_ROWS, invokedNs: 0n, completedNs: 0n }]
  readonly possible: PossibleChange[] = []

  add(
    { end, request: { invokedNs, completedNs } }: AnsweredWrite,
    rows: readonly { readonly before: string | null; readonly after: string | null }[],
  ): void {
    if (end === 'refused') return
    let [count, total] = [0, 0]
    for (const { before, after } of rows) {
      count += Number(after !== null) - Number(before !== null)
      total += Number(after) - Number(before)
    }
    const last = this.states.at(-1) ?? NO_ROWS
    if (end === 'unknown') this.possible.push({ count, total, invokedNs })
    else
      this.states.push({
        count: last.count + count,
        total: last.total + total,
        invokedNs,
        completedNs,
      })
  }
}
