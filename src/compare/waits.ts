import { type ClientEvent, CONNECT, type OwnLoad } from '../core/client.js'
import type { Evidence } from '../core/history.js'
import type { Outcome } from '../core/outcome.js'
import type { Profile } from '../core/profile.js'
import { splitStatements } from '../sql/split.js'
import { statementKind } from '../sql/statement-kind.js'

export interface ClientWait {
  readonly session: string
  /** CONNECT, or the statement kind: `ATTACH`, `SELECT`. */
  readonly what: string
  /** The number of statements in the request, or 0 for a connection attempt. */
  readonly statements: number
  readonly invokedNs: bigint
  readonly completedNs: bigint
  /** The duration, excluding time in which goldeneye itself was busy. */
  readonly ms: number
  readonly outcome: Outcome | undefined
}

/** Lists every request that a group of clients waited for, in order of completion. */
export function waitsOf(events: readonly ClientEvent[], load?: OwnLoad): readonly ClientWait[] {
  const pauses = load?.pauses ?? []
  return events.flatMap((event): readonly ClientWait[] => {
    if (event.kind === 'note' || event.kind === 'fault') return []
    const { session, invokedNs, completedNs } = event
    const ms = Number(completedNs - invokedNs) / 1e6 - sumPauses(pauses, invokedNs, completedNs)
    const isStatement = event.kind === 'statement'
    const what = isStatement ? statementKind(event.statement.sql) : CONNECT
    const outcome = isStatement ? event.outcomes.at(-1) : event.outcome
    const statements = isStatement ? countStatements([event]) : 0
    return [{ session, what, statements, invokedNs, completedNs, ms: Math.max(0, ms), outcome }]
  })
}

/**
 * Counts the statements that clients sent. Each statement in a pipeline counts, whether or not it
 * was answered.
 */
export function countStatements(events: readonly ClientEvent[]): number {
  let count = 0
  for (const event of events) {
    if (event.kind !== 'statement') continue
    const { sql, delivery } = event.statement
    count +=
      delivery === 'pipeline' ? splitStatements(sql).length : Math.max(1, event.outcomes.length)
  }
  return count
}

/** The total pause time between two timestamps, in milliseconds. O(log n + k) for k pauses in the interval. */
function sumPauses(all: OwnLoad['pauses'], fromNs: bigint, toNs: bigint): number {
  let [low, high] = [0, all.length]
  while (low < high) {
    const middle = (low + high) >> 1
    if ((all[middle]?.endedNs ?? 0n) > fromNs) high = middle
    else low = middle + 1
  }
  let total = 0
  for (let at = low; at < all.length; at += 1) {
    const { endedNs, ms } = all[at] as OwnLoad['pauses'][number]
    const beganNs = endedNs - BigInt(Math.round(ms * 1e6))
    if (beganNs >= toNs) break
    const [from, to] = [beganNs > fromNs ? beganNs : fromNs, endedNs < toNs ? endedNs : toNs]
    total += Number(to - from) / 1e6
  }
  return total
}

/** Returns the latest timestamp, or 0 if there is none. */
export function latestOf(moments: readonly bigint[]): bigint {
  let latest = 0n
  for (const one of moments) if (one > latest) latest = one
  return latest
}

/** Returns the value below which this fraction of the sorted numbers falls, or 0 for an empty list. */
export function percentile(sorted: readonly number[], share: number): number {
  return sorted[Math.min(sorted.length - 1, Math.floor(share * sorted.length))] ?? 0
}

/**
 * Returns a session whose open transaction may block a statement. Steps run one at a time, so that
 * transaction cannot end first.
 */
export function waitsForAnother(
  { subject: { records } }: Evidence,
  stepIndex: number,
  { capabilities }: Profile,
): string | undefined {
  if (capabilities.has('optimistic-writes')) return undefined
  const own = records[stepIndex]?.session
  const others = new Map(
    records
      .filter((record) => record.stepIndex < stepIndex && record.session !== own)
      .map(({ session, status }) => [session, status]),
  )
  return [...others].find(([, status]) => status === 'T' || status === 'E')?.[0]
}
