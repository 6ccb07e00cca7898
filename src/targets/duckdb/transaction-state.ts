import type { TransactionStatus } from '../../core/outcome.js'
import { controlsTransaction, isCommitOrRollback, statementKind } from '../../sql/statement-kind.js'

/**
 * Tracks a session's transaction status, which DuckDB does not expose. `isAlive` checks whether a
 * trivial query succeeds.
 */
export class TransactionState {
  private current: TransactionStatus = 'I'

  constructor(private readonly isAlive: () => Promise<boolean>) {}

  get status(): TransactionStatus {
    return this.current
  }

  /** To be called after each statement that was executed. */
  succeeded(sql: string): void {
    const kind = statementKind(sql)
    if (controlsTransaction(kind)) this.current = kind === 'BEGIN' ? 'T' : 'I'
  }

  /**
   * Updates the status after an error. Inside a transaction, this has to probe DuckDB unless the
   * statement was a COMMIT or ROLLBACK.
   */
  async failed(sql: string, { isExecuted } = { isExecuted: true }): Promise<void> {
    if (this.current !== 'T') return
    const isOver = isExecuted && isCommitOrRollback(statementKind(sql))
    // An aborted transaction rejects every statement.
    this.current = isOver ? 'I' : (await this.isAlive()) ? 'T' : 'E'
  }
}
