import type { CaseId, Plan } from '../core/plan.js'
import type { Trial } from '../execute/both-sides/trial.js'

/** A verdict policy that runs and logs each scheduled case itself, instead of reporting every mismatch. */
export interface CaseJudge {
  /** The number of findings that `finish` would report now. */
  readonly findingCount: number
  /** Throws TargetLost and Interrupted. */
  run(id: CaseId, plan: Plan): Promise<Trial>
  /** Reduces and reports the findings. */
  finish(): Promise<void>
}
