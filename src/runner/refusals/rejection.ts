import { findErrorInRows } from '../../compare/error-in-rows.js'
import type { Evidence, StepRecord } from '../../core/history.js'
import { type Failure, isNoAnswer, isSuccess, type Outcome } from '../../core/outcome.js'
import { statementAt } from '../../core/plan.js'
import { hasCopyFromStdin } from '../../sql/copy-from-stdin.js'
import { hasTransactionKeyword, isRead } from '../../sql/statement-kind.js'
import { isDuckDBSyntaxError, saysUnsupported } from '../../sql/unsupported.js'

/** Whether the reference executed a whole step and the subject did not. */
export function isRefusedAt(evidence: Evidence, stepIndex: number): boolean {
  return (
    findSubjectOnlyFailure(evidence, stepIndex) !== undefined || isMisreadAt(evidence, stepIndex)
  )
}

/**
 * Whether the subject misinterpreted a step that the reference executed. For example, it responds
 * to only one of several statements, or mistakes a table with a `begin_time` column for a BEGIN.
 */
function isMisreadAt({ plan, reference, subject }: Evidence, stepIndex: number): boolean {
  const ours = reference.records[stepIndex]?.outcomes ?? []
  const theirs = subject.records[stepIndex]?.outcomes ?? []
  if (ours.length === 0 || !ours.every(isSuccess)) return false
  if (theirs.length < ours.length) return true
  const step = plan.steps[stepIndex]
  const isTransactionControl =
    step?.kind !== 'statement' || hasTransactionKeyword(step.statement.sql)
  const tags = theirs.flatMap((outcome) => ('tag' in outcome ? [outcome.tag ?? ''] : []))
  return !isTransactionControl && tags.some((tag) => hasTransactionKeyword(tag))
}

/** The subject's error, if only the subject fails at a step and the error reports an unsupported feature. */
export function findRejection(evidence: Evidence, stepIndex: number): Failure | undefined {
  const answer = findSubjectOnlyFailure(evidence, stepIndex)
  if (!answer || !saysUnsupported(answer)) return undefined
  return isDuckDBSyntaxError(answer) && wasGarbled(evidence, stepIndex, answer) ? undefined : answer
}

/** Whether the server's DuckDB would have parsed the statement as it was sent. */
function wasGarbled({ plan, reference, subject }: Evidence, at: number, error: Failure): boolean {
  const sent = statementAt(plan, at)
  // Servers rewrite the volatile calls in these statements.
  if (!sent || sent.mayReject) return true
  // The reference got a translation, or goldeneye emulated the statement for it.
  if (sent.postgres || sent.delivery === 'copy' || hasCopyFromStdin(sent.sql)) return false
  const [ours, theirs] = [reference, subject].map(
    ({ target }) => target.duckdb?.match(/^\d+\.\d+/)?.[0],
  )
  const word = /at or near "(\w+)"/.exec(error.message)?.[1]?.toLowerCase() ?? ''
  return (theirs !== undefined && theirs === ours) || !sent.sql.toLowerCase().includes(word)
}

/** Whether the subject executed a whole step in its planned protocol mode. */
export function hasWorkedAt(evidence: Evidence, stepIndex: number): boolean {
  const { outcomes = [], modeRejection } = evidence.subject.records[stepIndex] ?? {}
  return (
    !modeRejection &&
    outcomes.every((one) => isSuccess(one) && !findErrorInRows(one)) &&
    !isMisreadAt(evidence, stepIndex)
  )
}

/** Whether the step got no valid response, so that its connection was closed. */
export function isLost({ outcomes }: StepRecord): boolean {
  return outcomes.some(isNoAnswer)
}

/**
 * Returns the subject's failure at a step where only the reference succeeds. Without a reference,
 * every step is assumed to succeed unless it is expected to fail.
 */
function findSubjectOnlyFailure(
  { plan, reference, subject }: Evidence,
  stepIndex: number,
): Outcome | undefined {
  const ours = reference.records[stepIndex]?.outcomes
  const isExpectedToFail = (statementAt(plan, stepIndex)?.expect ?? 'ok') !== 'ok'
  if (!ours?.every(isSuccess) || (ours.length === 0 && isExpectedToFail)) return undefined
  const last = subject.records[stepIndex]?.outcomes.at(-1)
  return last && !isSuccess(last) ? last : undefined
}

/**
 * Whether rejecting this step can make later steps fail, because it writes or because it aborted
 * its transaction.
 */
export function mayBreakLaterSteps({ plan, subject }: Evidence, stepIndex: number): boolean {
  const step = plan.steps[stepIndex]
  const isFailed = subject.records[stepIndex]?.status === 'E'
  return isFailed || step?.kind !== 'statement' || !isRead(step.statement.sql)
}
