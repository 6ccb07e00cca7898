import { TargetLost } from '../../core/errors.js'
import type { History } from '../../core/history.js'

/**
 * Maximum attempts to replay a concurrent run serially on the reference. The concurrent run cannot
 * be repeated, so losing the reference once must not waste it.
 */
const REPLAYS_MAX = 4

/** Timeout multiplier for the serial replay, because the reference is slow on a busy machine. */
export const REPLAY_TIMEOUT_FACTOR = 4

/** The final history of the reference, and why it needed more than one attempt. */
export interface RetriedReference {
  readonly history: History
  /** A message for each failed attempt; empty if the first one succeeded. */
  readonly lost: readonly string[]
}

/**
 * Retries a run on the reference if its process dies or a statement times out. If two attempts in a
 * row fail at the same step, that step is the cause and its outcome is kept. Throws TargetLost if
 * the target does not come back.
 */
export async function retryReference(
  run: () => Promise<History>,
  isStopped: () => boolean,
): Promise<RetriedReference> {
  const lost: string[] = []
  let lostAt: number | undefined
  for (;;) {
    const mayRetry = lost.length + 1 < REPLAYS_MAX && !isStopped()
    const history = await run().catch((error: unknown) => {
      if (!(error instanceof TargetLost && mayRetry)) throw error
      lost.push(error.reason)
    })
    if (!history) continue
    const [found] = history.records.flatMap(({ stepIndex, outcomes }) =>
      outcomes.flatMap((one) => (one.kind === 'unknown' ? { ...one, stepIndex } : [])),
    )
    if (!found || found.stepIndex === lostAt || !mayRetry) return { history, lost }
    lostAt = found.stepIndex
    lost.push(`step ${found.stepIndex + 1} of ${history.records.length}: ${found.detail}`)
  }
}
