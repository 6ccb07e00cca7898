import { type Evidence, isUnfinished } from '../core/history.js'
import { isNotSent, isSuccess, TOLERATED } from '../core/outcome.js'
import { statementAt } from '../core/plan.js'
import type { Profile } from '../core/profile.js'
import { isProtocolTestCode } from '../core/protocol-test.js'
import { isDataMismatch } from '../core/severity.js'
import type { Mismatch } from '../core/verdict.js'
import { splitStatements } from '../sql/split.js'
import { changesRows, changesSchema } from '../sql/statement-classes.js'
import { isRead, statementKind } from '../sql/statement-kind.js'
import { findErrorInRows } from './error-in-rows.js'
import { findUnreportedBegin, haveBothSucceeded } from './unreported-transactions.js'

/** Mismatch kinds in which both sides had the same effect and only their responses differ. */
const RESPONSE_ONLY_KINDS = ['column-names', 'type', 'value', 'order', 'tag', 'tenant-leak']

/**
 * Whether later mismatches may be consequences of this one: the transaction states differ, a
 * connection was lost, or only one side performed a write.
 */
export function hasConsequences(
  found: Mismatch,
  evidence: Evidence,
  profile: Pick<Profile, 'status'> = {},
): boolean {
  const { mismatch, stepIndex } = found
  if (stepIndex === undefined || RESPONSE_ONLY_KINDS.includes(mismatch)) return false
  const outcomes = evidence.subject.records[stepIndex]?.outcomes ?? []
  if (outcomes.some((one) => one[TOLERATED]?.some(({ what }) => what === found.facts?.detail)))
    return false
  // A protocol test has its own connection.
  if (isProtocolTestCode(found.code)) return mismatch === 'crash'
  if (mismatch === 'status' && findUnreportedBegin(evidence, stepIndex) !== undefined) return false
  // Only later reads and the final state can show whether the effect is wrong too.
  if (
    (mismatch === 'outcome' || mismatch === 'protocol') &&
    hasSameEnd(evidence, stepIndex, profile)
  )
    return false
  if (mismatch === 'server-report')
    return evidence.subject.records[stepIndex]?.outcomes.every(isSuccess) !== true
  if (evidence.subject.records[stepIndex]?.isReopened) return false
  if (mismatch === 'status' || mismatch === 'crash' || mismatch === 'hang') return true
  if (hasDivergedStatus(evidence, stepIndex, profile)) return true
  const sent = statementAt(evidence.plan, stepIndex)
  if (!sent || losesConnection(evidence, stepIndex)) return true
  return mismatch !== 'error-class' && !isRead(sent.sql)
}

/** Whether each statement of a step seems to have succeeded on both sides or failed on both, however wrong its response. */
function hasSameEnd(
  evidence: Evidence,
  stepIndex: number,
  profile: Pick<Profile, 'status'>,
): boolean {
  if (hasMissingResults(evidence, stepIndex)) return false
  if (haveBothSucceeded(evidence, stepIndex)) return true
  const [left, right] = [evidence.reference.records[stepIndex], evidence.subject.records[stepIndex]]
  if (!left || !right || losesConnection(evidence, stepIndex)) return false
  // Whatever follows the error of a single statement, the client has been told that it has no effect.
  const isSingle = splitStatements(statementAt(evidence.plan, stepIndex)?.sql ?? '').length === 1
  const isRejected = [left, right].every(({ outcomes }) => outcomes[0]?.kind === 'error')
  if (isSingle && isRejected && left.status === 'I' && right.outcomes[1]?.kind === 'violation')
    return true
  if (isUnfinished(right)) return false
  if (hasDivergedStatus(evidence, stepIndex, profile)) return false
  return (
    right.outcomes.some((one) => one.kind === 'violation' || findErrorInRows(one)) &&
    right.outcomes.length === left.outcomes.length &&
    right.outcomes.every((one, at) => {
      const hasFailed = one.kind === 'error' || findErrorInRows(one) !== undefined
      return hasFailed === (left.outcomes[at]?.kind === 'error')
    })
  )
}

/** Whether the step left its session in different transaction states on the two sides. */
export function hasDivergedStatus(
  evidence: Evidence,
  stepIndex: number,
  { status }: Pick<Profile, 'status'>,
): boolean {
  const [left, right] = [evidence.reference, evidence.subject].map(
    ({ records }) => records[stepIndex]?.status,
  )
  const isReported = left !== undefined && right !== undefined && status !== 'untold'
  return isReported && left !== right && findUnreportedBegin(evidence, stepIndex) === undefined
}

/** Whether the two sides' tables may hold different rows before or after a mismatch. */
export function mayHaveDivergedRows(mismatch: Mismatch, evidence: Evidence): boolean {
  return isDataMismatch(mismatch.mismatch) || hasConsequences(mismatch, evidence)
}

/**
 * Whether the subject returned fewer results for a multi-statement query than the reference. It may
 * not have executed the remaining statements.
 */
export function hasMissingResults({ reference, subject }: Evidence, stepIndex: number): boolean {
  const [right = 0, actual = 0] = [reference, subject].map(
    ({ records }) => records[stepIndex]?.outcomes.length,
  )
  return right > 1 && actual < right
}

/** Returns the first write of a multi-statement query that got neither a response nor an earlier error. Writes of rows go before DDL. */
export function findUnansweredWrite(
  { plan, subject }: Evidence,
  { code, stepIndex = -1 }: Mismatch,
): string | undefined {
  const outcomes = subject.records[stepIndex]?.outcomes ?? []
  if (code !== 'missing-results' || !outcomes.every(isSuccess)) return undefined
  const unanswered = splitStatements(statementAt(plan, stepIndex)?.sql ?? '')
    .slice(outcomes.length)
    .map(({ text }) => text)
  return (
    unanswered.find((text) => changesRows(statementKind(text))) ??
    unanswered.find((text) => changesSchema(statementKind(text)))
  )
}

/** Whether the step's session gets no further response, or only the remainder of a malformed one. */
function losesConnection({ subject: { records } }: Evidence, stepIndex: number): boolean {
  const { session, outcomes } = records[stepIndex] ?? {}
  const next = records.find(
    (one) => one.stepIndex > stepIndex && one.session === session && !isNotSent(one.outcomes[0]),
  )
  // A response with a status was read to its end, so it is not the remainder of an earlier one.
  const isBroken = outcomes?.at(-1)?.kind === 'violation' && next?.status === undefined
  return (
    next?.outcomes.some(({ kind }) => kind === 'unknown' || (isBroken && kind === 'violation')) ??
    false
  )
}
