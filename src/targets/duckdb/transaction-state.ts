import type { TransactionStatus } from '../../core/outcome.js'
import { readLeadingWords } from '../../sql/lexer.js'

/** What a statement does to the transaction. */
export type TransactionVerb = 'BEGIN' | 'COMMIT' | 'ROLLBACK'

const VERBS: ReadonlyMap<string | undefined, TransactionVerb> = new Map([
  ['BEGIN', 'BEGIN'],
  ['START', 'BEGIN'],
  ['COMMIT', 'COMMIT'],
  ['END', 'COMMIT'],
  ['ROLLBACK', 'ROLLBACK'],
  ['ABORT', 'ROLLBACK'],
])

export function parseTransactionVerb(sql: string): TransactionVerb | undefined {
  return VERBS.get(readLeadingWords(sql, 1)[0])
}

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
    const verb = parseTransactionVerb(sql)
    if (verb !== undefined) this.current = verb === 'BEGIN' ? 'T' : 'I'
  }

  /**
   * Updates the status after an error. Inside a transaction, this has to probe DuckDB unless the
   * statement was a COMMIT or ROLLBACK.
   */
  async failed(sql: string, { isExecuted } = { isExecuted: true }): Promise<void> {
    if (this.current !== 'T') return
    const verb = isExecuted ? parseTransactionVerb(sql) : undefined
    const isOver = verb === 'COMMIT' || verb === 'ROLLBACK'
    // An aborted transaction rejects every statement.
    this.current = isOver ? 'I' : (await this.isAlive()) ? 'T' : 'E'
  }
}
