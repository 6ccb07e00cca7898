import type { Session } from '../model/target.js'

/**
 * Once a target has left a statement without an answer, a statement may take this many times as long as its slowest answer so far,
 * and at least ANSWER_MS_MIN.
 */
export const SLOWER_MAX = 5
export const ANSWER_MS_MIN = 2_000

/** For a text that was not answered before: what is left to see is only whether it is answered now. */
const AGAIN_MS = 1_000

/**
 * Watches how long a target takes to answer. The first statement without an answer costs its whole time limit; later ones get a
 * shorter one, because a server that hangs once may do so in every case.
 */
export class AnswerTimes {
  private slowestMs = 0
  /** The texts that were not answered. */
  private readonly silent = new Set<string>()

  constructor(private readonly nowMs: () => number) {}

  watch({ send, ...session }: Session): Session {
    return {
      ...session,
      send: async (statement, limits) => {
        const startedMs = this.nowMs()
        const timeoutMs = this.limit(statement.sql, limits.timeoutMs)
        const reply = await send(statement, { ...limits, timeoutMs })
        const isHung = reply.outcomes.some(
          (outcome) => outcome.kind === 'unknown' && outcome.reason === 'timeout',
        )
        if (isHung && !limits.signal?.aborted) this.silent.add(statement.sql)
        // The wait for the rest of a truncated message must not raise later time limits.
        const isBroken = reply.outcomes.some(({ kind }) => kind === 'violation')
        if (!isHung && !isBroken)
          this.slowestMs = Math.max(this.slowestMs, this.nowMs() - startedMs)
        return reply
      },
    }
  }

  private limit(sql: string, timeoutMs: number): number {
    if (this.silent.size === 0) return timeoutMs
    if (this.silent.has(sql)) return Math.min(timeoutMs, AGAIN_MS)
    return Math.min(timeoutMs, Math.max(ANSWER_MS_MIN, this.slowestMs * SLOWER_MAX))
  }
}
