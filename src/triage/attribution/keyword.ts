import type { Evidence } from '../../core/history.js'
import { statementAt } from '../../core/plan.js'
import { splitStatements } from '../../sql/split.js'
import { statementKind } from '../../sql/statement-kind.js'

const TRANSACTION_KEYWORD = /^(?:BEGIN|COMMIT|ROLLBACK)$/

/**
 * Detects a server that classifies statements by substring search: it finds `begin` in DuckLake's
 * column `begin_snapshot`, for example, and returns the command tag BEGIN.
 */
export function isTakenForKeyword({ plan, subject }: Evidence, stepIndex: number): boolean {
  const { sql = '' } = statementAt(plan, stepIndex) ?? {}
  const answer = subject.records[stepIndex]?.outcomes[0]
  const tag = (answer?.kind === 'done' && answer.tag) || ''
  if (!TRANSACTION_KEYWORD.test(tag) || !sql.toUpperCase().includes(tag)) return false
  return !splitStatements(sql).some(({ text }) => TRANSACTION_KEYWORD.test(statementKind(text)))
}
