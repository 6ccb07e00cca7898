import type { StepRecord } from '../core/history.js'
import type { Plan } from '../core/plan.js'
import { endsConnection } from './ends-connection.js'

interface Progress {
  readonly plan: Plan
  readonly records: readonly StepRecord[]
}

/**
 * Reports lost connections. After one that was not replaced, later ones may be consequences and are
 * not reported.
 */
export class Losses {
  isTold = false

  constructor(private readonly onLost: ((lost: Progress) => void) | undefined) {}

  look(lost: Progress): void {
    if (this.isTold || !endsConnection(lost.plan, lost.records)) return
    this.isTold = true
    this.onLost?.({ ...lost, records: [...lost.records] })
  }
}
