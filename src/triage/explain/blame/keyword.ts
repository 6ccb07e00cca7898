import type { Evidence } from '../../../core/history.js'
import { statementAt } from '../../../core/plan.js'
import { controlsTransaction, listStatementKinds } from '../../../sql/statement-kind.js'

/**
 * Detects a server that classifies statements by substring search: it finds `begin` in DuckLake's
 * column `begin_snapshot`, for example, and returns the command tag BEGIN.
 */
export function isTakenForKeyword({ plan, subject }: Evidence, stepIndex: number): boolean {
  const { sql = '' } = statementAt(plan, stepIndex) ?? {}
  const answer = subject.records[stepIndex]?.outcomes[0]
  const tag = (answer?.kind === 'done' && answer.tag) || ''
  if (!controlsTransaction(tag) || !sql.toUpperCase().includes(tag)) return false
  return !listStatementKinds(sql).some(controlsTransaction)
}
