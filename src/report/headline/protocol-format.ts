import { decodeMismatch } from '../../compat/mismatches.js'
import { decodeViolation } from '../../compat/outcomes.js'
import { FAULTS } from '../../compat/symptoms.js'
import { statementKind } from '../../sql/statement-kind.js'
import type { HeadlineInput } from './headline.js'
import { afterStep, atStatement, statementOf, stepOf } from './statement-format.js'

/** The headline of a protocol mismatch; undefined if its summary says enough. */
export function describeProtocol(finding: HeadlineInput): string | undefined {
  const { code, facts } = decodeMismatch(finding.mismatch)
  // A format may be wrong for one type or one protocol mode only.
  if (code === 'unrequested-binary' || code === 'misdescribed-format')
    return `${finding.mismatch.summary}${atStatement(finding)}`
  if (finding.sighting?.fault === FAULTS.continuesAfterError)
    return `the endpoint goes on answering after an error, where only ReadyForQuery is due, and drivers lose track${atStatement(finding)}`
  return code === 'protocol-violation'
    ? describeViolation(finding, facts.detail ?? '', facts.name)
    : undefined
}

function describeViolation(
  finding: HeadlineInput,
  what: string,
  unanswered: string | undefined,
): string {
  const { code, messageType } = decodeViolation(what)
  if (statementKind(statementOf(finding)) === 'COPY' && messageType === 'Z')
    return `COPY FROM STDIN loads nothing in the ${copyFormatOf(finding)} format: the endpoint ends the command before a client can send its rows`
  if (code === 'copy-not-started')
    return 'COPY TO STDOUT sends no data: the endpoint ends the command without a CopyOutResponse'
  const unexpected = code === 'unexpected-message' && messageType
  const before = finding.steps?.[(finding.mismatch.stepIndex ?? 0) - 1]
  if (unexpected === 'Z' && before?.delivery?.includes('fetch='))
    return `a ReadyForQuery comes in place of the next answer${afterStep(before)}`
  const asked = atStatement(finding).replace(/^ at /, '') || 'a statement'
  if (code === 'unknown-message')
    return `a message has a wrong length, or stray bytes follow it, in the answer to ${asked}`
  // ParseComplete and BindComplete begin the response to the next statement.
  const isNext = unexpected === '1' || unexpected === '2'
  if (!unanswered && isNext && stepOf(finding)?.delivery?.startsWith('pipeline'))
    return `an Execute is not answered, and the answer to the next statement comes in its place, at ${asked}`
  return `the answer to ${asked} breaks the protocol: ${what}${unanswered ? `; ${unanswered} is not answered` : ''}`
}

/** A server may support only some of the formats. */
function copyFormatOf(finding: HeadlineInput): string {
  return /\bSTDIN\b.*\b(CSV|BINARY)\b/is.exec(statementOf(finding))?.[1]?.toLowerCase() ?? 'text'
}
