import { setMaxListeners } from 'node:events'

/** How long the running case may go on when the time of the run is over, to confirm and reduce what it has found. */
const GRACE_MS = 5_000
/** The same where differences are accepted: a run that ends before it knows whether a mismatch is one of them proves nothing. */
const GRACE_WITH_KNOWN_MS = 30_000
/** The same after a signal. It is shorter, because the user would soon send a second signal. */
const SIGNAL_GRACE_MS = 2_000
/** How long cleaning up and closing may take after the last statement of a case. */
const CLOSING_MS = 3_000

/** Ends a run in time, whatever its endpoint does: one that sends bytes without end is never idle. It has to be closed. */
export class TimeLimit {
  private readonly cutting = new AbortController()
  private readonly ending = new AbortController()
  private readonly timers = new Set<NodeJS.Timeout>()
  private isOpen = false
  private running: { readonly timer: NodeJS.Timeout; readonly endMs: number } | undefined

  /** `interrupt` is aborted when the user asks to stop; `hasKnown`: the run has accepted differences. */
  constructor(
    private readonly interrupt: AbortSignal,
    private readonly hasKnown = false,
  ) {
    // Every statement and every connection listens to these signals, which is more than Node.js expects.
    setMaxListeners(0, this.cut, this.end)
    interrupt.addEventListener('abort', () => this.after(SIGNAL_GRACE_MS, this.stop), {
      once: true,
    })
  }

  /** When it is aborted, no further statement of a case is sent, and the running ones are given up. */
  get cut(): AbortSignal {
    return this.cutting.signal
  }

  /** When it is aborted, every connection is cut, and no new one is made. */
  get end(): AbortSignal {
    return this.ending.signal
  }

  /** Milliseconds until `cut` is aborted; undefined without a time limit. */
  get leftMs(): number | undefined {
    return this.running && this.running.endMs - performance.now()
  }

  get isInterrupted(): boolean {
    return this.interrupt.aborted
  }

  start(durationMs: number | undefined, elapsedMs = 0): void {
    if (durationMs === undefined) return
    const graceMs = this.hasKnown ? GRACE_WITH_KNOWN_MS : GRACE_MS
    this.stopIn(Math.max(durationMs - elapsedMs, 0) + graceMs)
  }

  /** Does work for which the time of the run stands still. A signal ends the run all the same. */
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

  /** Both sides are open: from now on there is something to clean up. */
  opened(): void {
    this.isOpen = true
  }

  /** Call it when the work is done. Cleaning up has a time limit of its own. */
  beginClosing(): void {
    this.after(CLOSING_MS, () => this.ending.abort())
  }

  close(): void {
    for (const timer of this.timers) clearTimeout(timer)
  }

  private readonly stop = (): void => {
    this.cutting.abort()
    if (this.isOpen) this.beginClosing()
    else this.ending.abort()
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
