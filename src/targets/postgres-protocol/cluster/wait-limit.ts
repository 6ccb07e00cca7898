import { setTimeout as pause } from 'node:timers/promises'
import { spreadWaits } from '../poll.js'

/** A short wait takes this long, plus a multiple of the longest wait that succeeded. */
const SHORT_WAIT_MS = 100
const SHORT_WAIT_FACTOR = 2

/**
 * Waits for a cluster within a declared limit. Once the cluster has exceeded the limit, later waits
 * are short, because reducing that finding would otherwise take the full time for each statement.
 */
export class WaitLimit {
  private longestMs = 0
  private isExceeded = false

  constructor(private readonly limitMs: number) {}

  /** Repeats `isDone` with growing delays. Returns false if the time ran out first. */
  async poll(isDone: () => Promise<boolean>, signal?: AbortSignal): Promise<boolean> {
    const shortMs = SHORT_WAIT_MS + SHORT_WAIT_FACTOR * this.longestMs
    const limitMs = this.isExceeded ? Math.min(this.limitMs, shortMs) : this.limitMs
    const startedMs = performance.now()
    for (const waitMs of [...spreadWaits(limitMs), 0]) {
      const waitedMs = performance.now() - startedMs
      if (await isDone()) {
        this.longestMs = Math.max(this.longestMs, waitedMs)
        return true
      }
      if (signal?.aborted) return false
      if (waitedMs >= limitMs) break
      await pause(waitMs)
    }
    this.isExceeded = true
    return false
  }
}
