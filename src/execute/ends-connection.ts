import type { StepRecord } from '../model/history.js'
import type { Reply, Unknown } from '../model/outcome.js'
import type { Plan, Step } from '../model/plan.js'
import { isRead, statementKind } from '../sql/statement-kind.js'

/** Whether a statement of the plan lost the last connection: no cancel request, and no refused connection. */
export function endsConnection({ steps }: Plan, records: readonly StepRecord[]): boolean {
  const last = records.at(-1)
  const unknown = last && lostIn(last)
  const step = last && steps[last.stepIndex]
  if (!unknown || step?.kind !== 'statement') return false
  if (step.statement.wire?.cancelAfterMs !== undefined) return false
  // The error that has invalidated the database is reported by itself.
  const isInvalidated = unknown.isInvalidated === true || records.some(hasInternalError)
  if (unknown.isSent === false && unknown.reason === 'crash' && isInvalidated) return false
  const before = records.slice(0, -1).findLast(({ session }) => session === last.session)
  if (before && steps[before.stepIndex]?.kind === 'cancel') return false
  // The connection was closed between two statements: the statement before may have caused it, if it was answered.
  const answer = before?.outcomes.at(-1)?.kind
  return unknown.isSent !== false || answer === 'rows' || answer === 'done' || answer === 'error'
}

function hasInternalError({ outcomes }: StepRecord): boolean {
  return outcomes.some((one) => one.kind === 'error' && one.errorClass === 'internal')
}

export function lostIn({ outcomes }: Pick<StepRecord, 'outcomes'>): Unknown | undefined {
  const last = outcomes.at(-1)
  if (last?.kind !== 'unknown' || last.reason === 'timeout') return undefined
  return last.isTooLarge ? undefined : last // goldeneye itself closed the connection when the answer was too large.
}

/** Whether a query has lost its connection. After a protocol violation, the rest of its answer may still come. */
export function isLostRead(step: Step, reply: Reply): boolean {
  const lost = lostIn(reply)
  const isLost = lost
    ? lost.reason === 'connection-lost' && lost.isSent !== false
    : reply.outcomes.at(-1)?.kind === 'violation'
  if (!isLost || step.kind !== 'statement') return false
  return isRead(step.statement.sql) && !/nextval/i.test(step.statement.sql)
}

/** Whether the connection was lost before a COMMIT was answered, so that nobody knows whether it was applied. */
export function isLostCommit(
  step: Step | undefined,
  { outcomes }: Pick<Reply, 'outcomes'>,
): boolean {
  if (!isCommit(step)) return false
  const last = outcomes.at(-1)
  return last?.kind === 'unknown' && last.reason === 'connection-lost'
}

export function isCommit(step: Step | undefined): boolean {
  return step?.kind === 'statement' && isCommitText(step.statement.sql)
}

export function isCommitText(sql: string): boolean {
  return statementKind(sql) === 'COMMIT'
}
