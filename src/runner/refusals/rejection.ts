import {
  hasUnsupportedSqlstate,
  isUnsupportedValidSql,
  listPossibleErrorClasses,
} from '../../compare/error-class.js'
import { findErrorInRows } from '../../compare/error-in-rows.js'
import { firstLine } from '../../core/clip.js'
import type { ErrorClass } from '../../core/error-class.js'
import type { Evidence, StepRecord } from '../../core/history.js'
import {
  type Failure,
  isInternalError,
  isSuccess,
  isUnreadable,
  type Outcome,
  readLeniently,
} from '../../core/outcome.js'
import { statementAt } from '../../core/plan.js'
import { classifyForwardedError } from '../../sql/duckdb-error.js'
import { hasTransactionKeyword, isRead } from '../../sql/statement-kind.js'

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
  if (!answer || !isCleanRefusal(answer)) return undefined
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

const SYNTAX_ERROR_CLASSES: ReadonlySet<ErrorClass> = new Set([
  'not-implemented',
  'parser',
] satisfies ErrorClass[])
const NAME_ERROR_CLASSES: ReadonlySet<ErrorClass> = new Set([
  'binder',
  'catalog',
] satisfies ErrorClass[])

/**
 * Kinds of object that a plan creates. If the endpoint cannot find one, it has lost the object,
 * which is not a missing feature.
 */
const CASE_OBJECT_KIND =
  /\b(?:table|view|schema|relation|sequence|index|column|catalog|database|statement|portal)\b/i

/** The function exists, but the endpoint lost the type of an argument. */
const AMBIGUOUS = /best candidate function/

/** Errors for operations that the endpoint's administrator has disallowed. */
const FORBIDDEN = /\b(?:permission denied|configuration has been locked|in read-only mode)\b/i

/** DuckDB's error for a type or function whose extension is not loaded. */
const MISSING_EXTENSION = /is not in the catalog, but it exists in the \w+ extension/

function isCleanRefusal(answer: Outcome): answer is Failure {
  if (answer.kind !== 'error' || isInternalError(answer)) return false
  if (FORBIDDEN.test(answer.message) || MISSING_EXTENSION.test(answer.message)) return true
  if (hasUnsupportedSqlstate(answer)) return isUnsupportedValidSql(answer)
  const classes = listPossibleErrorClasses(answer)
  if (classes.some((one) => SYNTAX_ERROR_CLASSES.has(one))) return true
  // The part after a prefix such as `Catalog Error: `.
  const bareMessage = firstLine(answer.message).replace(/^.*?\bError: /, '')
  return (
    classes.some((one) => NAME_ERROR_CLASSES.has(one)) &&
    !CASE_OBJECT_KIND.test(bareMessage) &&
    !AMBIGUOUS.test(bareMessage)
  )
}
