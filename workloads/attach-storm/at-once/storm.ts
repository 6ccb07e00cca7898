import { type ClientRoutine, connected, wait } from './talk.js'

/** What the clients of a storm share. Its parts run one after the other, each until its clock ends it. */
export interface Storm {
  /** Set when the time of the running part is over: no client begins anything new. */
  isOver: boolean
  /** Faults are on their way, so writers go on until the storm is over. */
  isHeld: boolean
  ended: number
  /** How often sessions have come to a meeting, in all. */
  arrived: number
  connected: number
  /** Nobody could connect in a whole part, so the parts after it do nothing. */
  isAway: boolean
  canDiscard: boolean
  /** What each session has read last that waits until all nodes show the same. */
  readonly lists: Map<string, string>
  /** By resource: how much of it there was when it was measured last. */
  readonly levels: Map<string, number>
}

/** All clients of a run share the storm that this creates. */
export const newStorm = (): Storm => ({
  isOver: false,
  isHeld: false,
  ended: 0,
  arrived: 0,
  connected: 0,
  isAway: false,
  canDiscard: true,
  lists: new Map(),
  levels: new Map(),
})

const RECONNECT_MS = 100
/** An endpoint that is started again needs a while. */
const RECONNECTS_MAX = 100

/** Does the work in one connection after another, until it is over. */
export function* reconnecting(
  storm: Storm,
  isOver: () => boolean,
  work: () => ClientRoutine<unknown>,
): ClientRoutine<void> {
  for (let again = 0; (again < RECONNECTS_MAX || storm.isHeld) && !isOver(); again += 1) {
    if (again > 0) yield* wait(RECONNECT_MS)
    yield* connected(work)
  }
}

/** A writer goes on while it has writes left or faults are pending, until the storm is over. */
export function isBusy({ left, storm }: { readonly left: number; readonly storm: Storm }): boolean {
  return (left > 0 || storm.isHeld) && !storm.isOver
}
