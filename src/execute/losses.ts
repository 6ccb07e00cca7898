import { endsConnection } from './ends-connection.js'
import type { Execution, LostConnection } from './execute.js'

/**
 * Reports lost connections. After one that was not replaced, later ones may be consequences and are
 * not reported.
 */
export class Losses {
  isTold = false

  constructor(private readonly onLost: Execution['onLost']) {}

  look(lost: LostConnection): void {
    if (this.isTold || !endsConnection(lost.plan, lost.records)) return
    this.isTold = true
    this.onLost?.({ ...lost, records: [...lost.records] })
  }
}
