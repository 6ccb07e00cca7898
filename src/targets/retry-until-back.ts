/**
 * How long a target may be unusable before it counts as lost. A supervisor needs a few seconds to
 * restart it.
 */
export const AWAY_MS_MAX = 30_000
const PAUSE_MS = 500

/**
 * Why a restart is considered. `doubt`: restart only if the target is down. The other two follow a
 * statement that got no response: the target has just failed (`fails`), or has been unusable for
 * too long (`stays`).
 */
export type RestartReason = 'doubt' | 'fails' | 'stays'

/** How to wait for an unusable target. */
export interface RetryPolicy {
  readonly nowMs: () => number
  readonly pause: (ms: number) => Promise<void>
  /** Restarts the target if the problem requires it. Returns whether it restarted. */
  readonly restart?: (trouble: RestartReason) => Promise<boolean>
  /** Overrides AWAY_MS_MAX. */
  readonly awayMsMax?: number
}

/**
 * Retries until the target is back, restarting it at most once. Throws the last error on timeout.
 * `onFailure` can throw to give up earlier.
 */
export async function retryUntilBack<T>(
  attempt: () => Promise<T>,
  { nowMs, pause, restart, awayMsMax = AWAY_MS_MAX }: RetryPolicy,
  onFailure: (error: unknown) => void,
): Promise<T> {
  let startedMs = nowMs()
  let isRestarted = false
  for (let isFirst = true; ; isFirst = false) {
    try {
      return await attempt()
    } catch (error) {
      onFailure(error)
      const isLate = nowMs() - startedMs > awayMsMax
      if (!isRestarted && (isFirst || isLate) && (await restart?.(isLate ? 'stays' : 'fails'))) {
        isRestarted = true
        startedMs = nowMs()
      } else if (isLate) throw error
      await pause(PAUSE_MS)
    }
  }
}
