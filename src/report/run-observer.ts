import type { RunEvent } from './events.js'
import type { RunSummary } from './summary.js'

/** Follows a run while it happens. The console is one such observer. */
export interface RunObserver {
  /** The event log is open. */
  onStart(): void
  /** An event was logged, with its secrets masked. */
  onEvent(event: RunEvent): void
  /** Describes the current work, such as `queries #3: running`. */
  onProgress(text: string): void
  /** The event log is closed. */
  onEnd(): void
  /** The report files are written. */
  onReport(summary: RunSummary, folder: string): void
}
