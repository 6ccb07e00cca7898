import type { EventOf } from '../../report/events.js'
import type { RunSummary } from '../../report/summary.js'
import type { RunProgress } from '../../runner/run-progress.js'

/** A killed run that this process resumes. */
export interface ResumedRun extends RunProgress {
  readonly folder: string
  readonly started: EventOf<'run-started'>
  readonly summary: RunSummary
  /** The run had all the workloads that a run has by default. */
  readonly isDefault: boolean
}
