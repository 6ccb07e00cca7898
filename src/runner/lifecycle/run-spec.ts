import type { SideSpecs } from '../../config/side-specs.js'
import type { StopOptions } from './interrupt.js'
import type { RunDescription, RunOutput } from './run-record.js'

/** Everything that differs between commands before their first case. */
export interface RunSpec extends StopOptions {
  readonly specs: SideSpecs
  readonly output: RunOutput
  readonly description: RunDescription
  /**
   * `search` runs generated cases on a server that may hang or crash at any moment: it ends on
   * time, and a crash during the initial probes is a finding. `replay` runs the user's own cases,
   * whose data may be large, so its cleanup has no time limit.
   */
  readonly kind: 'search' | 'replay'
  readonly deadline?: {
    readonly durationMs: number | undefined
    /** When the command began, by `performance.now()`. */
    readonly startedMs: number
    /** Whether mismatches may turn out to be accepted, which deserves a longer grace period. */
    readonly hasKnown: boolean
  }
  /** Called once the endpoints respond, before the sides are opened. */
  readonly prepare?: () => Promise<void>
}
