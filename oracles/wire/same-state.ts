import {
  type Evidence,
  hasAnswer,
  isCommitOrRollback,
  isSuccess,
  listResetSessions,
  splitStatements,
  statementKind,
} from '../../src/building-blocks.js'
import { type DeliveredStatement, getDeliveredStatement } from './groups.js'
import { compareSent } from './same-answer.js'

/**
 * Explains why two steps with the same `@same` label may have different results, or returns
 * undefined if they must agree. Reduction or a rerun may have removed a write before one of them.
 * The reference's results reveal that. Without them, the writes before each step are compared.
 */
export function explainAllowedDifference(
  evidence: Evidence,
  pair: readonly [DeliveredStatement, DeliveredStatement],
): string | undefined {
  const [left, right] = pair.map(({ stepIndex }) =>
    getDeliveredStatement(evidence, evidence.reference, stepIndex),
  )
  if (left && right && hasAnswer(left.record) && hasAnswer(right.record))
    return (
      compareSent(left, right).firstDifference &&
      'the reference also returns different results for these two'
    )
  const [first, other] = pair.map((one) => listWritesBefore(evidence, one).join('\n'))
  return first === other ? undefined : 'they follow different writes'
}

/** Lists the writes committed before a step, and those of its session's open transaction. */
function listWritesBefore(
  { plan, subject }: Evidence,
  sent: DeliveredStatement,
): readonly string[] {
  const committed: string[] = []
  const open = new Map<string, string[]>()
  for (const [at, step] of plan.steps.slice(0, sent.stepIndex).entries()) {
    for (const session of listResetSessions(step, subject.records[at])) open.delete(session)
    if (step.kind !== 'statement') continue
    const isDone = subject.records[at]?.outcomes.some(isSuccess)
    for (const { text } of splitStatements(step.statement.sql)) {
      const kind = statementKind(text)
      const pending = open.get(step.session)
      if (kind === 'COMMIT') committed.push(...(pending ?? []))
      if (isCommitOrRollback(kind)) open.delete(step.session)
      else if (kind === 'BEGIN') open.set(step.session, pending ?? [])
      else if (isDone && kind !== 'SELECT') (pending ?? committed).push(step.statement.same ?? text)
    }
  }
  const own = open.get(sent.record.session)
  return own ? [...committed, 'BEGIN', ...own] : committed
}
