import { isSuccess } from '../../core/outcome.js'
import { splitStatements } from '../../sql/split.js'
import { statementKind } from '../../sql/statement-kind.js'
import type { WireReply } from './connection/message-batch.js'

const TRANSACTION_KEYWORD = /\b(?:BEGIN|START|COMMIT|END|ROLLBACK|ABORT)\b/i

/** Tracks a connection's statements, to know what state it may leave behind when it closes. */
export class TransactionWatch {
  /**
   * Whether a transaction may be open. Some endpoints never report one, and a lost response has no
   * status.
   */
  isOpen = false
  hasSentUse = false
  /** Whether the endpoint has ever reported an open transaction. If so, its status is trusted. */
  private isReported = false

  after(text: string, { outcomes, status }: WireReply): void {
    this.hasSentUse ||= /\bUSE\b/i.test(text)
    if (status === 'T' || status === 'E') {
      this.isOpen = true
      this.isReported = true
    } else if (status === 'I' && this.isReported) this.isOpen = false
    else if (TRANSACTION_KEYWORD.test(text)) this.follow(text, outcomes)
  }

  /** Infers the state from the SQL. Statements without an outcome may have been executed. */
  private follow(text: string, outcomes: WireReply['outcomes']): void {
    for (const [at, { text: one }] of splitStatements(text).entries()) {
      const outcome = outcomes[at]
      const kind = statementKind(one)
      if (kind === 'BEGIN' && outcome?.kind !== 'error') this.isOpen = true
      if ((kind === 'COMMIT' || kind === 'ROLLBACK') && outcome && isSuccess(outcome))
        this.isOpen = false
    }
  }
}
