import { isSuccess, type Reply } from '../core/outcome.js'
import { isCommitOrRollback, statementKind } from './statement-kind.js'

/**
 * Whether, after this statement and reply, the session is in a transaction that its endpoint does
 * not report. Some endpoints report idle after every statement, but their transactions still have
 * to be ended.
 */
export function isInUnreportedTransaction(
  wasUnreported: boolean,
  sql: string,
  { outcomes, status }: Reply,
): boolean {
  const kind = statementKind(sql)
  if (status !== 'I' || isCommitOrRollback(kind)) return false
  return wasUnreported || (kind === 'BEGIN' && outcomes.length === 1 && outcomes.every(isSuccess))
}
