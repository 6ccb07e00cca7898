import { UsageError } from '../../core/errors.js'
import type { CommandOptions } from '../shared/options.js'
import type { TrafficSpool } from './stream/format.js'

/** The first message from the forwarding process to the comparing process. */
export interface ShadowTask {
  readonly flags: CommandOptions<'shadow'>
  readonly traffic: TrafficSpool
  /** Whether this is a restart after a crash, which lost the queued traffic. */
  readonly isAgain: boolean
}

/** Sent to the forwarding process once the comparison has started. */
export const BEGUN = 'begun'

/** Sent to the comparing process when no more traffic will be replayed. */
export const STOPPING = 'stopping'

export interface ShadowSignals {
  /** Aborted when no more traffic will be replayed. */
  readonly gone: AbortSignal
  /** Aborted when the forwarding process writes nothing more. */
  readonly disconnected: AbortSignal
}

/** Parses a percentage as a fraction: `10%` is 0.1. */
export function parseSampleShare(text = '100%'): number {
  const percent = Number(/^(\d+(?:\.\d+)?)\s*%$/.exec(text.trim())?.[1] ?? Number.NaN)
  if (percent > 0 && percent <= 100) return percent / 100
  throw new UsageError(`--sample ${text} is not a valid percentage`, 'write it like --sample 10%')
}
