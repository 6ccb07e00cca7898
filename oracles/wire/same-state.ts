import {
  type Evidence,
  hasAnswer,
  isSuccess,
  splitStatements,
  statementKind,
} from '../../src/building-blocks.js'
import { type DeliveredStatement, sentAt } from './groups.js'
import { compareSent } from './same-answer.js'

/**
 * Why two steps with the same `@same` name may have different answers; undefined if they must agree. A reduction or a rerun may
 * leave out a write before one of them. The answers of the reference show that; without them, the writes before both are compared.
 */
export function whyUnlike(
  evidence: Evidence,
  pair: readonly [DeliveredStatement, DeliveredStatement],
): string | undefined {
  const [left, right] = pair.map(({ stepIndex }) => sentAt(evidence, evidence.reference, stepIndex))
  if (left && right && hasAnswer(left.record) && hasAnswer(right.record))
    return (
      compareSent(left, right).firstDifference &&
      'the reference answers these two differently as well'
    )
  const [first, other] = pair.map((one) => writesBefore(evidence, one).join('\n'))
  return first === other ? undefined : 'they follow different writes'
}

/** What is committed before a step, and what the open transaction of its session has done. */
function writesBefore({ plan, subject }: Evidence, sent: DeliveredStatement): readonly string[] {
  const committed: string[] = []
  const open = new Map<string, string[]>()
  for (const [at, step] of plan.steps.slice(0, sent.stepIndex).entries()) {
    if (step.kind === 'close') open.delete(step.session)
    if (step.kind !== 'statement') continue
    const isDone = subject.records[at]?.outcomes.some(isSuccess)
    for (const { text } of splitStatements(step.statement.sql)) {
      const kind = statementKind(text)
      const pending = open.get(step.session)
      if (kind === 'COMMIT') committed.push(...(pending ?? []))
      if (kind === 'COMMIT' || kind === 'ROLLBACK') open.delete(step.session)
      else if (kind === 'BEGIN') open.set(step.session, pending ?? [])
      else if (isDone && kind !== 'SELECT') (pending ?? committed).push(step.statement.same ?? text)
    }
  }
  const own = open.get(sent.record.session)
  return own ? [...committed, 'BEGIN', ...own] : committed
}
