import type { Reply } from './outcome.js'
import type { Statement } from './statement.js'

const CHANGES = /(?:^|;)\s*(?:insert|update|delete|merge|copy|create|alter|drop)\b/i
const COMMITS = /(?:^|;)\s*(?:commit|end)\b/i

/**
 * Tracks sessions to identify the statements that make changes durable: a COMMIT after a write, or
 * a write outside a transaction.
 */
export class DecisiveStatements {
  /** Maps each session with an open transaction to whether that transaction has written anything. */
  private readonly open = new Map<string, boolean>()

  /** Whether the statement makes changes durable. Call this before `answered`. */
  has(session: string, { sql }: Statement): boolean {
    const hasChanged = this.open.get(session)
    return hasChanged === undefined ? CHANGES.test(sql) : hasChanged && COMMITS.test(sql)
  }

  answered(session: string, { sql }: Statement, { status }: Pick<Reply, 'status'>): void {
    if (status === 'T') this.open.set(session, this.open.get(session) === true || CHANGES.test(sql))
    else this.open.delete(session)
  }
}
