import type { Evidence } from '../../model/history.js'
import { statementAt } from '../../model/plan.js'
import { splitStatements } from '../../sql/split.js'
import { statementKind } from '../../sql/statement-kind.js'

const OF_TRANSACTION = /^(?:BEGIN|COMMIT|ROLLBACK)$/

/** A server that searches the text for `begin` finds it in DuckLake's column `begin_snapshot`, and says so in the command tag. */
export function isTakenForKeyword({ plan, subject }: Evidence, stepIndex: number): boolean {
  const { sql = '' } = statementAt(plan, stepIndex) ?? {}
  const answer = subject.records[stepIndex]?.outcomes[0]
  const tag = (answer?.kind === 'done' && answer.tag) || ''
  if (!OF_TRANSACTION.test(tag) || !sql.toUpperCase().includes(tag)) return false
  return !splitStatements(sql).some(({ text }) => OF_TRANSACTION.test(statementKind(text)))
}
