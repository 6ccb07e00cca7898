import { isSuccess, isTimeout, type Reply } from '../../core/outcome.js'
import type { Statement } from '../../core/statement.js'
import type { Limits, Session } from '../../core/target.js'
import { isRead } from '../../sql/statement-kind.js'

/**
 * After a target's first timeout, later statements may take this multiple of its slowest response
 * so far, and at least ANSWER_MS_MIN.
 */
export const SLOWER_MAX = 5
export const ANSWER_MS_MIN = 2_000

/** Timeout for a statement that has timed out before. It only has to show whether it still hangs. */
const REPEATED_HANG_TIMEOUT_MS = 1_000

/** A shorter silence may just be one slow statement on a single-threaded server. */
export const LONG_SILENCE_MS = 10_000

/**
 * Tracks a target's response times to adapt timeouts. The first hang costs the full timeout. Later
 * statements get a shorter one, because a server that hangs once may hang in every case.
 */
export class AnswerTimes {
  /** The slowest response in ms, indexed by the statement's `computeSizeClass`. */
  private readonly slowest: number[] = []
  /** The SQL of statements that timed out. */
  private readonly silent = new Set<string>()
  /** The SQL of statements that timed out before the first case. */
  private readonly silentAtStartup = new Set<string>()
  /** Time spent with a request pending since the last response. */
  private waitedMs = 0
  private pending = 0
  private changedMs = 0

  constructor(private readonly nowMs: () => number) {}

  /** How long the target has been unresponsive, if that far exceeds its slowest response. */
  get longSilenceMs(): number | undefined {
    const ms = this.waitedMs
    return ms > Math.max(LONG_SILENCE_MS, this.slowestMs() * SLOWER_MAX) ? ms : undefined
  }

  /** Awaits a request and tracks the wait. The silence ends only if `isAnswered` accepts the result. */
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
    if (isHung && !limits.signal?.aborted && !this.usesShortTimeout(statement, limits))
      this.silent.add(statement.sql)
    // The wait for the rest of a truncated message must not raise later time limits.
    const isBroken = reply.outcomes.some(({ kind }) => kind === 'violation')
    const size = computeSizeClass(statement)
    if (!isHung && !isBroken)
      this.slowest[size] = Math.max(this.slowestMs(size), this.nowMs() - startedMs)
    return reply
  }

  /** The time after which a statement has taken far longer than the others. */
  getUsualLimitMs(statement: Statement): number {
    return Math.max(ANSWER_MS_MIN, this.slowestMs(computeSizeClass(statement)) * SLOWER_MAX)
  }

  /** Shortens the reruns of a hang that the startup probe has already waited for. */
  addStartupHang({ sql }: Statement): void {
    this.silentAtStartup.add(sql)
  }

  private limit(statement: Statement, limits: Limits): number {
    const isRepeated = this.silent.has(statement.sql) || this.silentAtStartup.has(statement.sql)
    if ((this.silent.size === 0 && !isRepeated) || limits.isTimeoutFixed) return Infinity
    const ms = isRepeated ? REPEATED_HANG_TIMEOUT_MS : this.getUsualLimitMs(statement)
    return this.usesShortTimeout(statement, limits) ? Math.ceil(ms / SLOWER_MAX) : ms
  }

  /**
   * Reads get a shorter timeout, because giving up too early only costs a rerun. A write might
   * still be running during cleanup.
   */
  private usesShortTimeout({ sql }: Statement, { isRetried = false }: Limits): boolean {
    return isRetried && this.silent.size > 0 && isRead(sql)
  }

  private slowestMs(sizeMax = Infinity): number {
    return this.slowest.slice(0, sizeMax + 1).reduce((most, ms) => Math.max(most, ms), 0)
  }
}

/**
 * A statement's size class: the number of digits in its length, or in the row count that it
 * generates. The time of a large batch or series does not predict the time of a small statement.
 */
function computeSizeClass({ sql, params, copyData }: Statement): number {
  const length = sql.length + params.length + Object.values(copyData ?? {}).join().length
  const counts = (GENERATES.test(sql) && sql.match(/\d+/g)) || []
  return counts.reduce((most, count) => Math.max(most, count.length), String(length).length)
}

const GENERATES = /\b(?:range|generate_series|repeat)\(/i

/** Whether the target responded. A canceled statement counts, because it returns a transaction status. */
export function isAnswer({ outcomes, status }: Reply): boolean {
  return status !== undefined || outcomes.some(isSuccess)
}
