import { classesOf, isRefusalOfGood, isSentAsRefusal } from '../../judge/error-class.js'
import { firstLine } from '../../model/clip.js'
import type { ErrorClass } from '../../model/error-class.js'
import type { Evidence, StepRecord } from '../../model/history.js'
import { type Failure, isSuccess, type Outcome } from '../../model/outcome.js'
import { statementAt } from '../../model/plan.js'
import { isRead } from '../../sql/statement-kind.js'

/** Whether the reference executed a whole step and the subject did not. */
export function isRefusedAt(evidence: Evidence, stepIndex: number): boolean {
  return refusedAt(evidence, stepIndex) !== undefined || isMisreadAt(evidence, stepIndex)
}

/**
 * Whether the subject misinterpreted a step that the reference executed. For example, it responds
 * to only one of several statements, or mistakes a table with a `begin_time` column for a BEGIN.
 */
export function isMisreadAt({ plan, reference, subject }: Evidence, stepIndex: number): boolean {
  const ours = reference.records[stepIndex]?.outcomes ?? []
  const theirs = subject.records[stepIndex]?.outcomes ?? []
  if (ours.length === 0 || !ours.every(isSuccess)) return false
  if (theirs.length < ours.length) return true
  const step = plan.steps[stepIndex]
  const isOfTransactions = step?.kind !== 'statement' || OF_TRANSACTIONS.test(step.statement.sql)
  const tags = theirs.flatMap((outcome) => ('tag' in outcome ? [outcome.tag ?? ''] : []))
  return !isOfTransactions && tags.some((tag) => OF_TRANSACTIONS.test(tag))
}

const OF_TRANSACTIONS = /\b(?:begin|start|commit|end|rollback|abort)\b/i

/** The subject's error, if only the subject fails at a step and the error reports an unsupported feature. */
export function findRejection(evidence: Evidence, stepIndex: number): Failure | undefined {
  const answer = refusedAt(evidence, stepIndex)
  return answer && isCleanRefusal(answer) ? answer : undefined
}

/** Whether the step got no valid response, so that its connection was closed. */
export function isLost({ outcomes }: StepRecord): boolean {
  return outcomes.some(({ kind }) => kind === 'unknown' || kind === 'violation')
}

/**
 * Returns the subject's failure at a step where only the reference succeeds. Without a reference,
 * every step is assumed to succeed unless it is expected to fail.
 */
function refusedAt({ plan, reference, subject }: Evidence, stepIndex: number): Outcome | undefined {
  const ours = reference.records[stepIndex]?.outcomes
  const isMeant = (statementAt(plan, stepIndex)?.expect ?? 'ok') !== 'ok'
  if (!ours?.every(isSuccess) || (ours.length === 0 && isMeant)) return undefined
  const last = subject.records[stepIndex]?.outcomes.at(-1)
  return last && !isSuccess(last) ? last : undefined
}

/**
 * Whether rejecting this step can make later steps fail, because it writes or because it aborted
 * its transaction.
 */
export function hasFollowers({ plan, subject }: Evidence, stepIndex: number): boolean {
  const step = plan.steps[stepIndex]
  const isFailed = subject.records[stepIndex]?.status === 'E'
  return isFailed || step?.kind !== 'statement' || !isRead(step.statement.sql)
}

const OF_LANGUAGE: ReadonlySet<ErrorClass> = new Set([
  'not-implemented',
  'parser',
] satisfies ErrorClass[])
const OF_NAMES: ReadonlySet<ErrorClass> = new Set(['binder', 'catalog'] satisfies ErrorClass[])

/**
 * Kinds of object that a plan creates. If the endpoint cannot find one, it has lost the object,
 * which is not a missing feature.
 */
const OF_THE_CASE =
  /\b(?:table|view|schema|relation|sequence|index|column|catalog|database|statement|portal)\b/i

/** The function exists, but the endpoint lost the type of an argument. */
const AMBIGUOUS = /best candidate function/

/** Errors for operations that the endpoint's administrator has disallowed. */
const FORBIDDEN = /\b(?:permission denied|configuration has been locked|in read-only mode)\b/i

/** DuckDB's error for a type or function whose extension is not loaded. */
const MISSING_EXTENSION = /is not in the catalog, but it exists in the \w+ extension/

function isCleanRefusal(answer: Outcome): answer is Failure {
  if (answer.kind !== 'error') return false
  if (FORBIDDEN.test(answer.message) || MISSING_EXTENSION.test(answer.message)) return true
  if (isSentAsRefusal(answer)) return isRefusalOfGood(answer)
  const classes = classesOf(answer)
  if (classes.some((one) => OF_LANGUAGE.has(one))) return true
  // The part after a prefix such as `Catalog Error: `.
  const said = firstLine(answer.message).replace(/^.*?\bError: /, '')
  return (
    classes.some((one) => OF_NAMES.has(one)) && !OF_THE_CASE.test(said) && !AMBIGUOUS.test(said)
  )
}
