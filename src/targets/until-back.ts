/** Milliseconds that a target may be unusable before it counts as lost. A supervisor needs a few seconds. */
export const AWAY_MS_MAX = 30_000
const PAUSE_MS = 500

/**
 * `doubt`: only a target that is down needs a restart. The others follow a statement without an answer: it `fails` just now, or it
 * `stays` unusable for too long.
 */
export type Trouble = 'doubt' | 'fails' | 'stays'

/** How to wait for a target that cannot be used. */
export interface Patience {
  readonly nowMs: () => number
  readonly pause: (ms: number) => Promise<void>
  /** Restarts the target if this trouble needs that, and says whether it did. */
  readonly restart?: (trouble: Trouble) => Promise<boolean>
  /** Replaces AWAY_MS_MAX. */
  readonly awayMsMax?: number
}

/**
 * Repeats an attempt until the target is back, with at most one restart. Throws the last error when the patience has ended.
 * `onFailure` throws to end it earlier.
 */
export async function untilBack<T>(
  attempt: () => Promise<T>,
  { nowMs, pause, restart, awayMsMax = AWAY_MS_MAX }: Patience,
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
