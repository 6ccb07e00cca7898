import { findErrorInRows } from '../../compare/error-in-rows.js'
import type { Evidence, StepRecord } from '../../core/history.js'
import {
  type Failure,
  isSuccess,
  isUnreadable,
  type Outcome,
  readLeniently,
} from '../../core/outcome.js'
import { statementAt } from '../../core/plan.js'
import { classifyForwardedError } from '../../sql/duckdb-error.js'
import { hasTransactionKeyword, isRead } from '../../sql/statement-kind.js'
import { saysUnsupported } from '../../sql/unsupported.js'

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
  // Servers rewrite the volatile calls in these statements. If DuckDB's parser then fails, the rewrite is wrong.
  const isRewritten = statementAt(evidence.plan, stepIndex)?.mayReject
  return isRewritten && classifyForwardedError(answer.message) === 'parser' ? undefined : answer
}

/** Whether the subject executed a whole step, even if its response had a fault that drivers tolerate. */
export function hasWorkedAt(evidence: Evidence, stepIndex: number): boolean {
  const outcomes = evidence.subject.records[stepIndex]?.outcomes ?? []
  return (
    outcomes.map(readLeniently).every((one) => isSuccess(one) && !findErrorInRows(one)) &&
    !isMisreadAt(evidence, stepIndex)
  )
}

/** Whether the step got no valid response, so that its connection was closed. */
export function isLost({ outcomes }: StepRecord): boolean {
  return outcomes.some(isUnreadable)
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
  const last = readLeniently(subject.records[stepIndex]?.outcomes.at(-1))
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
