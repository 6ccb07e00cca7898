import { isSuccess, type Reply } from '../model/outcome.js'
import { statementKind } from './statement-kind.js'

/**
 * Whether a session is in a transaction that its endpoint does not report, after a statement with this reply. Some endpoints say
 * idle after every statement, and such a transaction still has to be ended.
 */
export function isUntoldAfter(
  wasUntold: boolean,
  sql: string,
  { outcomes, status }: Reply,
): boolean {
  const kind = statementKind(sql)
  if (status !== 'I' || kind === 'COMMIT' || kind === 'ROLLBACK') return false
  return wasUntold || (kind === 'BEGIN' && outcomes.length === 1 && outcomes.every(isSuccess))
}
