import type { EventBody } from '../../report/events.js'
import type { CheckContext } from './expectations/run-checks.js'

export interface JobOutput {
  readonly emit: (event: EventBody) => void
  readonly secrets: readonly string[]
}

/** The work of the command once both sides are open. */
export type CheckJob = (context: CheckContext, output: JobOutput) => Promise<void>
