import type { StepRecord } from '../core/history.js'
import { isNotSent, type Reply, type Unknown } from '../core/outcome.js'
import type { Plan, Step } from '../core/plan.js'
import { changesNothing } from '../sql/effects.js'
import { isRead, statementKind } from '../sql/statement-kind.js'

/**
 * Whether the last record's lost connection can be blamed on a statement of the plan, rather than
 * on a cancel request or a rejected connection.
 */
export function endsConnection({ steps }: Plan, records: readonly StepRecord[]): boolean {
  const last = records.at(-1)
  const unknown = last && findLostOutcome(last)
  const step = last && steps[last.stepIndex]
  if (!unknown || step?.kind !== 'statement') return false
  if (step.statement.wire?.cancelAfterMs !== undefined) return false
  // The error that invalidated the database is reported separately.
  const isInvalidated = unknown.isInvalidated === true || records.some(hasInternalError)
  if (unknown.isSent === false && unknown.reason === 'crash' && isInvalidated) return false
  // The guard's refusal of a statement does not show that the connection was still open.
  const before = records
    .slice(0, -1)
    .findLast(({ session, outcomes }) => session === last.session && !isNotSent(outcomes[0]))
  if (before && steps[before.stepIndex]?.kind === 'cancel') return false
  // If the connection closed between two statements, the previous one may be the cause, provided
  // that it was answered.
  const answer = before?.outcomes.at(-1)?.kind
  return unknown.isSent !== false || answer === 'rows' || answer === 'done' || answer === 'error'
}

function hasInternalError({ outcomes }: StepRecord): boolean {
  return outcomes.some((one) => one.kind === 'error' && one.errorClass === 'internal')
}

export function findLostOutcome({ outcomes }: Pick<StepRecord, 'outcomes'>): Unknown | undefined {
  const last = outcomes.at(-1)
  if (last?.kind !== 'unknown' || last.reason === 'timeout') return undefined
  return last.isTooLarge ? undefined : last // goldeneye itself closes the connection on an oversized result.
}

/**
 * Whether a read-only query lost its connection. An unreadable response counts too, because the rest
 * of its response may still arrive.
 */
export function isLostRead(step: Step, reply: Reply): boolean {
  const lost = findLostOutcome(reply)
  const isLost = lost
    ? lost.reason === 'connection-lost' && lost.isSent !== false
    : reply.outcomes.at(-1)?.kind === 'violation'
  if (!isLost || step.kind !== 'statement') return false
  return isRead(step.statement.sql) && changesNothing(step.statement.sql)
}

/** Whether the connection was lost before a COMMIT was answered, which leaves its outcome unknown. */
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
