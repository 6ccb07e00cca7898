import { isSuccess } from '../../core/outcome.js'
import { splitStatements } from '../../sql/split.js'
import {
  hasTransactionKeyword,
  isCommitOrRollback,
  statementKind,
} from '../../sql/statement-kind.js'
import type { WireReply } from './connection/message-batch.js'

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
    else if (hasTransactionKeyword(text)) this.follow(text, outcomes)
  }

  /** Infers the state from the SQL. Statements without an outcome may have been executed. */
  private follow(text: string, outcomes: WireReply['outcomes']): void {
    for (const [at, { text: one }] of splitStatements(text).entries()) {
      const outcome = outcomes[at]
      const kind = statementKind(one)
      if (kind === 'BEGIN' && outcome?.kind !== 'error') this.isOpen = true
      if (isCommitOrRollback(kind) && outcome && isSuccess(outcome)) this.isOpen = false
    }
  }
}
