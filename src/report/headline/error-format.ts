import { isServerLost } from '../../core/compat/findings.js'
import { decodeMismatch } from '../../core/compat/mismatches.js'
import {
  isProcessCrash,
  isUnfinished,
  parseError,
  parseFatalError,
  type StoredError,
} from '../../core/compat/outcomes.js'
import { FAULTS } from '../../core/compat/symptoms.js'
import { LIVENESS_CHECK, OWN_SESSION } from '../../core/liveness-check.js'
import { joinText, NO_MESSAGE, renderMismatch } from './describe-mismatch.js'
import type { HeadlineInput } from './headline-input.js'
import { excerptSql } from './sql-excerpt.js'
import {
  describeContext,
  describeProtocolMode,
  findFocus,
  formatAfterStep,
  formatAtStatement,
  getMismatchSql,
  getMismatchStep,
  isErrorExpected,
} from './statement-format.js'

/** Returns the server's message, without the error class that goldeneye added. */
function getServerMessage({ message }: StoredError): string {
  return message || NO_MESSAGE
}

const LAST_STATEMENT_LENGTH_MAX = 140

const COPY_OPTIONS = /^COPY .* FROM STDIN \S/i

export function describeWrongOutcome(finding: HeadlineInput): string {
  const { mismatch } = finding
  // The reference imitates these options, some of which DuckDB itself lacks.
  const whose = COPY_OPTIONS.test(getMismatchSql(finding)) ? ' (PostgreSQL options)' : ''
  const text = renderMismatch(mismatch)
  if (text.detail === undefined)
    return `${text.problem}: ${excerptSql(getMismatchSql(finding), findFocus(finding), LAST_STATEMENT_LENGTH_MAX) || 'a statement'}`
  return joinText(text, formatAtStatement(finding) + (isErrorExpected(finding) ? '' : whose))
}

export function describeWrongError(finding: HeadlineInput): string {
  const { code } = decodeMismatch(finding.mismatch)
  const text = renderMismatch(finding.mismatch)
  const isOfStatement =
    text.detail !== undefined || code === 'sqlstate-internal' || code === 'sqlstate-unsupported'
  return joinText(text, isOfStatement ? formatAtStatement(finding) : '')
}

export function describeLostConnection(finding: HeadlineInput): string {
  const { summary, subject } = finding.mismatch
  if (decodeMismatch(finding.mismatch).code === 'connect-failed')
    return `cannot open a session: ${subject}`
  // The database may have crashed while the connection stays open.
  if (isProcessCrash(subject)) return `${summary}: ${getMismatchSql(finding) || 'a statement'}`
  const closed = isServerLost(finding.observed) ? 'server went down' : 'connection closed'
  const inFlight = finding.mismatch.facts?.inFlight
  if (inFlight) return `${closed} with ${inFlight.length} statements in flight`
  const error = parseFatalError(getMismatchStep(finding)?.subject)
  if (error)
    return `${closed}${describeContext(finding)}, after the error: ${getServerMessage(error)}`
  // A process may exit shortly after the statement that crashed it.
  const before = formatAfterStep(finding.steps?.[(finding.mismatch.stepIndex ?? 0) - 1])
  const isOwn =
    getMismatchStep(finding)?.session === OWN_SESSION || getMismatchSql(finding) === LIVENESS_CHECK
  if (isOwn && before) return closed + before
  const at = describeContext(finding)
  const isNamed = (finding.observed || finding.reduced) && !at.includes(' after ')
  return describeCrashAfterError(finding) ?? closed + at + (isNamed ? before : '')
}

/**
 * If the server was lost before a rerun, the best lead is an error that only the subject returned
 * at the previous step.
 */
function describeCrashAfterError(finding: HeadlineInput): string | undefined {
  const { mismatch, steps = [], observed } = finding
  const stepIndex = (mismatch.stepIndex ?? 0) - 1
  const { reference = '', subject = '' } = steps[stepIndex] ?? {}
  const error = parseError(subject)
  if (!error || parseError(reference) || !isServerLost(observed)) return undefined
  const at = formatAtStatement({ ...finding, mismatch: { ...mismatch, stepIndex } })
  return `server went down one statement after an error${at}: ${getServerMessage(error)}`
}

export function describeHang(finding: HeadlineInput): string {
  const { subject } = finding.mismatch
  if (finding.sighting?.fault === FAULTS.missingReadyForQuery) {
    const after = isErrorExpected(finding)
      ? `an error${describeProtocolMode(getMismatchStep(finding))}`
      : `the response${formatAtStatement(finding)}`
    return `missing ReadyForQuery after ${after}, so the client hangs`
  }
  const isFlushed = /messages=\w*H/.test(getMismatchStep(finding)?.delivery ?? '')
  if (isFlushed && isErrorExpected(finding))
    return `error is not sent after a Flush${describeProtocolMode(getMismatchStep(finding))}`
  return `${isUnfinished(subject) ? 'incomplete response' : 'no response'}${describeContext(finding)}`
}

/** Describes an ignored cancel request: the reference was interrupted, but the subject succeeded or hung. */
export function describeIgnoredCancel(finding: HeadlineInput): string | undefined {
  const { mismatch, summary, reference, subject } = finding.mismatch
  const isOn = mismatch === 'hang' || (mismatch === 'outcome' && !parseError(subject))
  if (!isOn || parseError(reference)?.errorClass !== 'interrupt') return undefined
  const step = getMismatchStep(finding)
  const delivery = step?.delivery?.replace(/ cancel=\S+/, '')
  const what =
    decodeMismatch(finding.mismatch).code === 'truncated-by-cancel'
      ? summary
      : 'a cancel request does not stop a statement'
  return `${what}${describeProtocolMode(step && { ...step, delivery })}`
}
