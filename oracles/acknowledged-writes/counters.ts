import type { AnsweredWrite, AskedStatement, Mismatch } from '../../src/building-blocks.js'
import { buildWriteMismatch } from './write-mismatch.js'

/** A write that incremented a counter, and the value that it returned. */
interface Count {
  readonly number: number
  readonly write: AnsweredWrite
}

/** Groups the writes that were or may have been applied by their counter. */
function groupByCounter(
  writes: readonly AnsweredWrite[],
): ReadonlyMap<string, readonly AnsweredWrite[]> {
  const counters = new Map<string, AnsweredWrite[]>()
  for (const write of writes) {
    if (write.expected.kind !== 'counts' || write.end === 'refused') continue
    const own = counters.get(write.expected.counter)
    if (own) own.push(write)
    else counters.set(write.expected.counter, [write])
  }
  return counters
}

/**
 * Checks the order of writes. All sessions increment the same counters and get back the new value,
 * which reveals that order.
 */
export function checkCounterOrders(writes: readonly AnsweredWrite[]): readonly Mismatch[] {
  return [...groupByCounter(writes)].flatMap(([counter, own]) => [
    ...checkCounterOrder(counter, own),
  ])
}

export function checkCounterTotals(
  writes: readonly AnsweredWrite[],
  reads: readonly AskedStatement[],
): readonly Mismatch[] {
  return [...groupByCounter(writes)].flatMap(([counter, own]) => [
    ...checkCounterTotal(counter, own, { reads, sent: countIncrements(counter, writes) }),
  ])
}

/** Includes the rejected ones. */
function countIncrements(counter: string, writes: readonly AnsweredWrite[]): number {
  return writes.filter(({ expected }) => expected.kind === 'counts' && expected.counter === counter)
    .length
}

function* checkCounterOrder(counter: string, writes: readonly AnsweredWrite[]): Iterable<Mismatch> {
  const counts = writes
    .flatMap((write): readonly Count[] => {
      const number = readReturnedNumber(write)
      return number === undefined ? [] : [{ number, write }]
    })
    .sort((a, b) => b.number - a.number)
  // Walk from the highest value down, tracking the earliest response among the higher values.
  let earliest: Count | undefined
  for (const [at, one] of counts.entries()) {
    const next = counts[at - 1]
    if (next?.number === one.number) {
      const summary = `two increments of counter ${counter} returned the same number: ${one.write.session} and ${next.write.session}`
      yield buildWriteMismatch(
        'value',
        { code: 'duplicate-counter-value', summary },
        {
          right: 'each increment sees the earlier ones',
          found: `${one.number} for both`,
        },
      )
    } else if (earliest && earliest.write.request.completedNs < one.write.request.invokedNs) {
      const summary = `a later increment of counter ${counter} returned a lower number: ${one.write.session} after ${earliest.write.session}`
      yield buildWriteMismatch(
        'order',
        { code: 'real-time-order', summary },
        {
          right: `more than ${earliest.number}`,
          found: String(one.number),
        },
      )
    }
    if (!earliest || one.write.request.completedNs < earliest.write.request.completedNs)
      earliest = one
  }
}

function readReturnedNumber({ outcome, end }: AnsweredWrite): number | undefined {
  if (end !== 'done' || outcome?.kind !== 'rows') return undefined
  return Number(outcome.rows[0]?.[0] ?? Number.NaN)
}

/** A counter's final value must include every acknowledged write, and may include the unanswered ones. */
function* checkCounterTotal(
  counter: string,
  writes: readonly AnsweredWrite[],
  { reads, sent }: { readonly reads: readonly AskedStatement[]; readonly sent: number },
): Iterable<Mismatch> {
  const done = writes.filter(({ end }) => end === 'done').length
  for (const { session, outcomes } of reads) {
    const last = outcomes.at(-1)
    const row = last?.kind === 'rows' && last.rows.find(([key]) => key === counter)
    if (!row) continue
    const total = Number(row[1])
    if (total >= done && total <= writes.length) continue
    // The server may as well have applied the increments that it rejected.
    const excess =
      total > sent ? 'a write was applied twice' : 'a value exceeds the acknowledged writes'
    const [kind, code, what] =
      total < done
        ? (['lost-commit', 'lost-write', 'an acknowledged write is lost'] as const)
        : (['double-commit', 'duplicate-write', excess] as const)
    const summary = `${what}: an increment of counter ${counter}, read by ${session}`
    yield buildWriteMismatch(
      kind,
      { code, summary },
      {
        right: done === writes.length ? `${done}` : `${done} to ${writes.length}`,
        found:
          total > done && sent > writes.length
            ? `${total}, of ${sent} that were sent`
            : String(total),
      },
    )
  }
}
