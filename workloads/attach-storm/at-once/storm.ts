import { type ClientRoutine, waitMilliseconds, withConnection } from './client-routines.js'

type WriterKind = 'bursts' | 'transactions'

/**
 * The state shared by the clients of a storm. Its phases run in sequence, and each is ended by its
 * clock client.
 */
export interface Storm {
  /** Set when the current phase is over. Clients then start no new work. */
  isOver: boolean
  /** Faults are still pending, so writers continue until the storm is over. */
  isHeld: boolean
  /** The writers that pause between requests, to leave capacity for other work. */
  throttled: readonly WriterKind[]
  ended: number
  /** The total number of arrivals at the reconnect barrier. */
  arrived: number
  connected: number
  /** No client could connect during a whole phase, so later phases are skipped. */
  isAway: boolean
  /** A login has failed, so sessions that yield start no further cycle. */
  isFull: boolean
  canDiscard: boolean
  /** The latest read of each session that is waiting for all nodes to converge. */
  readonly lists: Map<string, string>
  /** The latest measured amount of each resource. */
  readonly levels: Map<string, number>
}

/** Pass this to `share`, so that all clients of an execution get the same storm. */
export const newStorm = (): Storm => ({
  isOver: false,
  isHeld: false,
  throttled: [],
  ended: 0,
  arrived: 0,
  connected: 0,
  isAway: false,
  isFull: false,
  canDiscard: true,
  lists: new Map(),
  levels: new Map(),
})

const RECONNECT_MS = 100
/** Enough retries to outlast an endpoint's restart. */
const RECONNECTS_MAX = 100

/** Runs `work`, and reconnects to run it again until `isOver` returns true. */
export function* runWithReconnects(
  storm: Storm,
  isOver: () => boolean,
  work: () => ClientRoutine<unknown>,
): ClientRoutine<void> {
  for (let again = 0; (again < RECONNECTS_MAX || storm.isHeld) && !isOver(); again += 1) {
    if (again > 0) yield* waitMilliseconds(RECONNECT_MS)
    yield* withConnection(work)
  }
}

/** A writer continues while it has writes left or faults are pending, until the storm is over. */
export function isBusy({ left, storm }: { readonly left: number; readonly storm: Storm }): boolean {
  return (left > 0 || storm.isHeld) && !storm.isOver
}

const THROTTLE_POLLS = 10
const THROTTLE_POLL_MS = 100

export function* pauseIfThrottled(storm: Storm, kind: WriterKind): ClientRoutine<void> {
  for (let left = THROTTLE_POLLS; left > 0 && storm.throttled.includes(kind); left -= 1)
    yield* waitMilliseconds(THROTTLE_POLL_MS)
}
