import { UsageError } from '../../../model/errors.js'
import type { TrafficPlace } from '../../../traffic/stream/format.js'
import type { GivenFlags } from '../flags.js'

/** What the process that forwards tells the one that compares. */
export interface ShadowTask {
  readonly flags: GivenFlags
  readonly traffic: TrafficPlace
  /** An earlier process has ended by a fault, and what waited for it is lost. */
  readonly isAgain: boolean
}

/** What it is told in turn: that the comparison has begun. */
export const BEGUN = 'begun'

/** Sent to the comparing process when no more traffic will be replayed. */
export const STOPPING = 'stopping'

export interface ShadowSignals {
  /** Aborted when no more traffic will be replayed. */
  readonly gone: AbortSignal
  /** Aborted when the forwarding process writes nothing more. */
  readonly disconnected: AbortSignal
}

/** `10%` is 0.1. */
export function shareOf(text = '100%'): number {
  const percent = Number(/^(\d+(?:\.\d+)?)\s*%$/.exec(text.trim())?.[1] ?? Number.NaN)
  if (percent > 0 && percent <= 100) return percent / 100
  throw new UsageError(`--sample ${text} is no share`, 'write it like --sample 10%')
}
