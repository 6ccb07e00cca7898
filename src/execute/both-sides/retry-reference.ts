import { TargetLost } from '../../core/errors.js'
import type { History } from '../../core/history.js'
import type { Unknown } from '../../core/outcome.js'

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
    const history = await catchTargetLost(run)
    if (history instanceof TargetLost) {
      if (!mayRetry) throw history
      lost.push(history.reason)
      continue
    }
    const found = findUnansweredStep(history)
    if (!found || found.stepIndex === lostAt || !mayRetry) return { history, lost }
    lostAt = found.stepIndex
    lost.push(`step ${found.stepIndex + 1} of ${history.records.length}: ${found.detail}`)
  }
}

async function catchTargetLost(run: () => Promise<History>): Promise<History | TargetLost> {
  try {
    return await run()
  } catch (error) {
    if (error instanceof TargetLost) return error
    throw error
  }
}

/** Finds the first statement that got no response. */
function findUnansweredStep({
  records,
}: History): { stepIndex: number; detail: string } | undefined {
  for (const { stepIndex, outcomes } of records) {
    const unknown = outcomes.find((outcome): outcome is Unknown => outcome.kind === 'unknown')
    if (unknown) return { stepIndex, detail: unknown.detail }
  }
  return undefined
}
