import type { Execution } from './exchange.js'

/** What a request does, as far as other sessions can notice. It is filled in as the traffic is read. */
export interface Activity {
  readonly session: number
  /** The statements of this request. */
  executions: readonly Execution[]
  /** The statements whose writes this request may commit, including earlier ones of its transaction. */
  commits: readonly Execution[]
}

/** A request, and the requests of other sessions whose order relative to it may differ between the servers. */
export interface Operation {
  readonly activity: Activity
  readonly sentAt: number
  answeredAt: number
  /** In flight at the same time on production. */
  readonly concurrent: Activity[]
  /** Strictly before or after it on production, but not on the candidate. */
  readonly reordered: Activity[]
}

/** An operation with this many overlaps is assumed to overlap everything. */
export const OVERLAPS_MAX = 5_000

/** Records which requests overlap on production, and which the candidate receives out of order. */
export class Overlaps {
  private readonly inFlight = new Set<Operation>()
  /** Answered by production but not yet by the candidate, in the order of production's answers. */
  private readonly pending = new Set<Operation>()

  /** Requests that production has not answered yet. */
  get unanswered(): readonly Activity[] {
    return [...this.inFlight].map(({ activity }) => activity)
  }

  send(session: number, sentAt: number): Operation {
    const activity = { session, executions: [], commits: [] }
    const operation = { activity, sentAt, answeredAt: Infinity, concurrent: [], reordered: [] }
    for (const other of this.inFlight) recordOverlap(operation, other, 'concurrent')
    this.inFlight.add(operation)
    return operation
  }

  answer(operation: Operation, answeredAt: number): void {
    operation.answeredAt = answeredAt
    this.inFlight.delete(operation)
    this.pending.add(operation)
  }

  startReplay(operation: Operation): void {
    for (const other of this.pending) {
      if (other.answeredAt >= operation.sentAt) break
      recordOverlap(operation, other, 'reordered')
    }
  }

  /** Call when the candidate has answered, or when the request will never be replayed. */
  finish(operation: Operation): void {
    this.inFlight.delete(operation)
    this.pending.delete(operation)
  }
}

function recordOverlap(one: Operation, other: Operation, list: 'concurrent' | 'reordered'): void {
  if (one.activity.session === other.activity.session) return
  if (one[list].length < OVERLAPS_MAX) one[list].push(other.activity)
  if (other[list].length < OVERLAPS_MAX) other[list].push(one.activity)
}
