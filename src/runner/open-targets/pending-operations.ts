import type { Logger } from 'pino'

/** An operation is logged as waiting at this interval. */
export const WAITING_MS = 10_000

interface PendingOperation {
  readonly log: Logger
  readonly name: string
  readonly fields: object
  readonly startedMs: number
}

/** Tracks the operations that wait for a target, so that the log of a stuck run names them. The caller must close it. */
export class PendingOperations {
  private readonly pending = new Set<PendingOperation>()
  private readonly timer = setInterval(() => this.logWaiting(), WAITING_MS / 2).unref()

  constructor(private readonly nowMs: () => number) {}

  /** Logs the start at debug level and a failure as a warning. `describe` adds fields to the line that logs the result. */
  async track<T>(
    operation: Omit<PendingOperation, 'startedMs'>,
    act: () => Promise<T>,
    describe?: (result: T) => object,
  ): Promise<T> {
    const { log, name, fields } = operation
    const entry = { ...operation, startedMs: this.nowMs() }
    this.pending.add(entry)
    log.debug(fields, `${name}: started`)
    try {
      const result = await act()
      if (log.isLevelEnabled('debug'))
        log.debug(
          { ms: this.nowMs() - entry.startedMs, ...describe?.(result) },
          `${name}: finished`,
        )
      return result
    } catch (error) {
      const reason = error instanceof Error ? error.message : String(error)
      log.warn({ ...fields, ms: this.nowMs() - entry.startedMs, reason }, `${name}: failed`)
      throw error
    } finally {
      this.pending.delete(entry)
    }
  }

  logWaiting(): void {
    for (const { log, name, fields, startedMs } of this.pending) {
      const ms = this.nowMs() - startedMs
      if (ms >= WAITING_MS) log.warn({ ...fields, ms }, `${name}: still waiting`)
    }
  }

  close(): void {
    clearInterval(this.timer)
  }
}
