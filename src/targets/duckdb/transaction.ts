import type { DuckDBConnection } from '@duckdb/node-api'
import type { Outcome, TransactionStatus } from '../../core/outcome.js'
import { classifyDuckDBError } from '../../sql/duckdb-error.js'
import { explainConfinementError } from './confine.js'
import { UnreadAnswer } from './node-api-fixes.js'
import { TransactionState } from './transaction-state.js'

/** The transaction of a connection. */
export class Transaction {
  private readonly state = new TransactionState(() => this.ask())
  private isAsking = false

  constructor(private readonly connection: DuckDBConnection) {}

  get status(): TransactionStatus {
    return this.state.status
  }

  /**
   * Interrupts the running statement, but not the status probe: that would make a live transaction
   * look aborted.
   */
  interrupt(): void {
    if (!this.isAsking) this.connection.interrupt()
  }

  succeeded(sql: string): void {
    this.state.succeeded(sql)
  }

  async failed(
    sql: string,
    error: unknown,
    how = { isExecuted: true },
  ): Promise<Extract<Outcome, { kind: 'error' }>> {
    if (error instanceof UnreadAnswer) {
      const { message, readable } = error
      return { kind: 'error', errorClass: 'not-sent', message, isUnread: true, readable }
    }
    const original = extractDuckDBMessage(error)
    const outside = explainConfinementError(original)
    const message = outside ?? original
    const errorClass = outside === undefined ? classifyDuckDBError(original) : 'not-sent'
    await this.state.failed(sql, how)
    return { kind: 'error', errorClass, message }
  }

  private async ask(): Promise<boolean> {
    this.isAsking = true
    try {
      await this.connection.run('SELECT 1')
      return true
    } catch {
      return false
    } finally {
      this.isAsking = false
    }
  }
}

/** Returns DuckDB's message without the prefix that node-api adds to errors from extractStatements. */
export function extractDuckDBMessage(error: unknown): string {
  const message = error instanceof Error ? error.message : String(error)
  return message.replace(/^Failed to extract statements: /, '')
}
