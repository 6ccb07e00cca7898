import { isSuccess, isTimeout, type Reply } from '../model/outcome.js'
import type { Statement } from '../model/statement.js'
import type { Limits, Session } from '../model/target.js'
import { isRead } from '../sql/statement-kind.js'

/**
 * Once a target has left a statement without an answer, a statement may take this many times as long as its slowest answer so far,
 * and at least ANSWER_MS_MIN.
 */
export const SLOWER_MAX = 5
export const ANSWER_MS_MIN = 2_000

/** For a text that was not answered before: what is left to see is only whether it is answered now. */
const AGAIN_MS = 1_000

/** A shorter silence may be one slow statement on a server that does one thing at a time. */
export const LONG_SILENCE_MS = 10_000

/**
 * Watches how long a target takes to answer. The first statement without an answer costs its whole time limit; later ones get a
 * shorter one, because a server that hangs once may do so in every case.
 */
export class AnswerTimes {
  /** At each index, the slowest answer to a statement of that `sizeOf`. */
  private readonly slowest: number[] = []
  /** The texts that were not answered. */
  private readonly silent = new Set<string>()
  /** The time since the last answer during which a request was pending. */
  private waitedMs = 0
  private pending = 0
  private changedMs = 0

  constructor(private readonly nowMs: () => number) {}

  /** How long the target has answered nobody, if that is much longer than any answer took. */
  get longSilenceMs(): number | undefined {
    const ms = this.waitedMs
    return ms > Math.max(LONG_SILENCE_MS, this.slowestMs() * SLOWER_MAX) ? ms : undefined
  }

  /** Waits for a request. Without `isAnswered`, its result does not show whether the target has answered. */
  async asked<T>(request: Promise<T>, isAnswered?: (result: T) => boolean): Promise<T> {
    this.addPending(1)
    const result = await request.finally(() => this.addPending(-1))
    if (isAnswered?.(result)) this.waitedMs = 0
    return result
  }

  private addPending(count: number): void {
    const nowMs = this.nowMs()
    if (this.pending > 0) this.waitedMs += nowMs - this.changedMs
    this.pending += count
    this.changedMs = nowMs
  }

  async send(session: Session, statement: Statement, limits: Limits): Promise<Reply> {
    const startedMs = this.nowMs()
    const timeoutMs = Math.min(limits.timeoutMs, this.limit(statement, limits))
    const reply = await this.asked(session.send(statement, { ...limits, timeoutMs }), isAnswer)
    const isHung = reply.outcomes.some(isTimeout)
    if (isHung && !limits.signal?.aborted && !this.isHasty(statement, limits))
      this.silent.add(statement.sql)
    // The wait for the rest of a truncated message must not raise later time limits.
    const isBroken = reply.outcomes.some(({ kind }) => kind === 'violation')
    const size = sizeOf(statement)
    if (!isHung && !isBroken)
      this.slowest[size] = Math.max(this.slowestMs(size), this.nowMs() - startedMs)
    return reply
  }

  private limit(statement: Statement, limits: Limits): number {
    if (this.silent.size === 0 || limits.isTimeoutFixed) return Infinity
    const ms = this.silent.has(statement.sql)
      ? AGAIN_MS
      : Math.max(ANSWER_MS_MIN, this.slowestMs(sizeOf(statement)) * SLOWER_MAX)
    return this.isHasty(statement, limits) ? Math.ceil(ms / SLOWER_MAX) : ms
  }

  /** A query that is given up too early costs only a second run. A write might still run while its case is cleaned up. */
  private isHasty({ sql }: Statement, { isRetried = false }: Limits): boolean {
    return isRetried && this.silent.size > 0 && isRead(sql)
  }

  private slowestMs(sizeMax = Infinity): number {
    return this.slowest.slice(0, sizeMax + 1).reduce((most, ms) => Math.max(most, ms), 0)
  }
}

/**
 * The number of digits of its length, or of what it generates. A batch of a thousand statements, or a series of 65 535 rows, says
 * nothing of how long a small statement may take.
 */
function sizeOf({ sql, params, copyData }: Statement): number {
  const length = sql.length + params.length + Object.values(copyData ?? {}).join().length
  const counts = (GENERATES.test(sql) && sql.match(/\d+/g)) || []
  return counts.reduce((most, count) => Math.max(most, count.length), String(length).length)
}

const GENERATES = /\b(?:range|generate_series|repeat)\(/i

/** A statement that stops at a cancel request has a status, too. */
export function isAnswer({ outcomes, status }: Reply): boolean {
  return status !== undefined || outcomes.some(isSuccess)
}
