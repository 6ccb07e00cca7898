import { setMaxListeners } from 'node:events'
import { Interrupted } from '../../core/errors.js'

/** How long the current case may continue after the time limit, to confirm and reduce its findings. */
const GRACE_MS = 5_000
/**
 * The grace period if there are known differences. A run that ends before it can match a mismatch
 * against them is inconclusive.
 */
const GRACE_WITH_KNOWN_MS = 30_000
/** The grace period after a signal. It is short, because the user would soon send a second signal. */
const SIGNAL_GRACE_MS = 2_000
/** How long cleaning up and closing may take after the last statement of a case. */
const CLOSING_MS = 3_000
/** Reporting a case that has outlasted the limit, and cleaning up after it, each get this share of its time. */
const REPORTING_SHARE = 0.05

/**
 * Ends a run on time whatever the endpoint does, even if it streams bytes forever and is never
 * idle. The caller must close it.
 */
export class TimeLimit {
  private readonly cutting = new AbortController()
  private readonly ending = new AbortController()
  private readonly timers = new Set<NodeJS.Timeout>()
  private isOpen = false
  private isExtended = false
  private overtimeMs = 0
  private closing: NodeJS.Timeout | undefined
  private closingMs = CLOSING_MS
  private running: { readonly timer: NodeJS.Timeout; readonly endMs: number } | undefined

  /**
   * `interrupt` is aborted when the user asks to stop. `hasKnown` says whether the run has known
   * differences.
   */
  constructor(
    private readonly interrupt: AbortSignal,
    private readonly hasKnown = false,
  ) {
    // Every statement and connection listens to these signals, which exceeds Node's default listener limit.
    setMaxListeners(0, this.cut, this.end)
    interrupt.addEventListener('abort', () => this.after(SIGNAL_GRACE_MS, this.stop), {
      once: true,
    })
  }

  /** Once aborted, cases send no more statements and running statements are abandoned. */
  get cut(): AbortSignal {
    return this.cutting.signal
  }

  /** Once aborted, all connections are closed and no new ones are opened. */
  get end(): AbortSignal {
    return this.ending.signal
  }

  /** Milliseconds until `cut` is aborted; undefined without a time limit. */
  get leftMs(): number | undefined {
    return this.running && this.running.endMs - performance.now()
  }

  /** Whether the duration is over in `withinMs`, so that at most its grace period is left. */
  isUp(withinMs = 0): boolean {
    return this.isExtended || (this.leftMs ?? Infinity) <= this.graceMs + withinMs
  }

  private get graceMs(): number {
    return this.overtimeMs + (this.hasKnown ? GRACE_WITH_KNOWN_MS : GRACE_MS)
  }

  start(durationMs: number | undefined, elapsedMs = 0): void {
    if (durationMs === undefined) return
    this.stopIn(Math.max(durationMs - elapsedMs, 0) + this.graceMs)
  }

  /** Lengthens the grace period, once. The duration stays as it is. */
  allowOvertime(overtimeMs: number): void {
    const { running } = this
    if (!running || this.overtimeMs > 0 || this.cut.aborted) return
    this.overtimeMs = overtimeMs
    clearTimeout(running.timer)
    this.stopIn(running.endMs - performance.now() + overtimeMs)
  }

  /** Runs `work` with the time limit paused. A signal still ends the run. */
  async untimed<T>(work: () => Promise<T>): Promise<T> {
    const { running } = this
    if (!running) return work()
    clearTimeout(running.timer)
    const leftMs = running.endMs - performance.now()
    try {
      return await work()
    } finally {
      this.stopIn(Math.max(leftMs, 0))
    }
  }

  /**
   * Lets `work` finish even after the time limit, and then allows one more grace period. A signal still
   * ends the run. Throws Interrupted if the limit has been extended before, unless `isRequired` is set.
   */
  async outlast<T>(work: () => Promise<T>, { isRequired = false } = {}): Promise<T> {
    const { running } = this
    if (!running) return work()
    if (this.isExtended && !isRequired) throw new Interrupted()
    clearTimeout(running.timer)
    const startedMs = performance.now()
    try {
      return await work()
    } finally {
      const leftMs = running.endMs - performance.now()
      this.isExtended ||= leftMs < GRACE_MS
      const reportingMs = (performance.now() - startedMs) * REPORTING_SHARE
      this.closingMs = Math.max(this.closingMs, reportingMs)
      this.stopIn(this.isExtended ? Math.max(GRACE_MS, reportingMs) : leftMs)
    }
  }

  /** Call this once both sides are open. From then on, stopping allows time for cleanup. */
  opened(): void {
    this.isOpen = true
  }

  /** Call this when the work is done. Cleanup gets its whole time, however long the reports took. */
  beginClosing(): void {
    clearTimeout(this.closing)
    clearTimeout(this.running?.timer)
    this.endIn(this.interrupt.aborted ? CLOSING_MS : this.closingMs)
  }

  close(): void {
    for (const timer of this.timers) clearTimeout(timer)
  }

  private readonly stop = (): void => {
    this.cutting.abort()
    if (this.isOpen) this.endIn(CLOSING_MS)
    else this.ending.abort()
  }

  private endIn(delayMs: number): void {
    this.closing = this.after(delayMs, () => this.ending.abort())
  }

  private stopIn(delayMs: number): void {
    this.running = {
      timer: this.after(delayMs, this.stop),
      endMs: performance.now() + delayMs,
    }
  }

  private after(delayMs: number, act: () => void): NodeJS.Timeout {
    const timer = setTimeout(act, delayMs)
    this.timers.add(timer)
    return timer
  }
}
