import type { Plan } from '../../../core/plan.js'
import type { WatchedRecording } from './compare-run.js'
import type { Instability } from './instability.js'
import type { MaskedFailures } from './masked-failures.js'

/** A case with all that its recording says about it. */
export interface ExpectedCase extends WatchedRecording {
  readonly plan: Plan
  readonly repeat?: number
  readonly instability: Instability
  readonly masked?: MaskedFailures
  /** For a case that depends on timing: how often it was recorded. */
  readonly timedRuns?: number
  /** Whether the changes for which the user is told to record again need reruns too. */
  readonly confirmsFixes?: boolean
}
