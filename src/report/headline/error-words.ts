import { LIVENESS_CHECK, OWN_SESSION } from '../../model/after-answer.js'
import { LOST_SINCE, NOT_READY } from '../../model/diagnoses.js'
import { UNFINISHED } from '../../model/outcome.js'
import type { Headlined } from './headline.js'
import {
  afterStep,
  atStatement,
  during,
  isErrorDue,
  statementOf,
  stepOf,
  withDelivery,
} from './statement-words.js'

/** The server's own words, without the class that goldeneye has given them. */
function messageOf(error: string): string {
  return error.replace(/^error (?:[^:]*: )?/, '').trim() || 'it has no message'
}

const COPY_OPTIONS = /^COPY .* FROM STDIN \S/i

export function outcomeText(finding: Headlined): string {
  const { mismatch } = finding
  // The reference imitates these options, some of which DuckDB itself lacks.
  const whose = COPY_OPTIONS.test(statementOf(finding)) ? ", whose options are PostgreSQL's" : ''
  if (mismatch.subject.startsWith('error '))
    return `an error comes${during(finding)}${whose}: ${messageOf(mismatch.subject)}`
  if (mismatch.reference.startsWith('error '))
    return `no error comes${atStatement(finding)}, where this one is due: ${messageOf(mismatch.reference)}`
  return `${mismatch.summary}: ${statementOf(finding) || 'a statement'}`
}

export function wrongErrorText(finding: Headlined): string | undefined {
  const { summary, subject } = finding.mismatch
  if (summary.startsWith('SQLSTATE ')) return summary + atStatement(finding)
  const [, right] = /^(\S+) became (?:\S+(?: or \S+)*$|an internal error)/.exec(summary) ?? []
  if (right === undefined) return undefined
  return `an error of class ${right} is due${atStatement(finding)}, and another comes: ${subject.replace(/^error /, '')}`
}

export function lostText(finding: Headlined): string {
  const { summary, subject } = finding.mismatch
  if (summary.startsWith('no session ')) return `no session can be opened: ${subject}`
  // The database may have crashed while the connection stays open.
  if (subject.includes('(crash)')) return `${summary}: ${statementOf(finding) || 'a statement'}`
  const closed = finding.observed?.includes(LOST_SINCE)
    ? 'the server is lost'
    : 'the connection is closed'
  const [, error] = /^(error .*); unknown /.exec(stepOf(finding)?.subject ?? '') ?? []
  if (error) return `${closed}${during(finding)}, after the error: ${messageOf(error)}`
  // A process may end a moment after the statement that has harmed it.
  const before = afterStep(finding.steps?.[(finding.mismatch.stepIndex ?? 0) - 1])
  const isOwn = stepOf(finding)?.session === OWN_SESSION || statementOf(finding) === LIVENESS_CHECK
  if (isOwn && before) return closed + before
  const at = during(finding)
  const isNamed = (finding.observed || finding.reduced) && !at.includes(' after ')
  return afterOwnError(finding) ?? closed + at + (isNamed ? before : '')
}

/** Where nothing could be run again, an error that only the subject gave at the step before is the better lead. */
function afterOwnError(finding: Headlined): string | undefined {
  const { mismatch, steps = [], observed } = finding
  const stepIndex = (mismatch.stepIndex ?? 0) - 1
  const { reference = '', subject = '' } = steps[stepIndex] ?? {}
  const isOwn = subject.startsWith('error ') && !reference.startsWith('error ')
  if (!isOwn || !observed?.includes(LOST_SINCE)) return undefined
  const at = atStatement({ ...finding, mismatch: { ...mismatch, stepIndex } })
  return `the server ends one statement after an error${at}: ${messageOf(subject)}`
}

export function hangText(finding: Headlined): string {
  const { subject } = finding.mismatch
  if (finding.sighting?.fault === NOT_READY) {
    const after = isErrorDue(finding)
      ? `an error${withDelivery(stepOf(finding))}`
      : `the answer${atStatement(finding)}`
    return `no ReadyForQuery follows ${after}, and the client waits for ever`
  }
  const isFlushed = /messages=\w*H/.test(stepOf(finding)?.delivery ?? '')
  if (isFlushed && isErrorDue(finding))
    return `an error does not come to a client that waits for it after a Flush${withDelivery(stepOf(finding))}`
  return `${subject.includes(UNFINISHED) ? UNFINISHED : 'no answer comes'}${during(finding)}`
}

/** Where the reference has stopped at a cancel request, and the subject has ended well or not at all. */
export function notCancelled(finding: Headlined): string | undefined {
  const { mismatch, summary, reference, subject } = finding.mismatch
  const isOn = mismatch === 'hang' || (mismatch === 'outcome' && !subject.startsWith('error '))
  if (!isOn || !reference.startsWith('error interrupt')) return undefined
  const step = stepOf(finding)
  const delivery = step?.delivery?.replace(/ cancel=\S+/, '')
  const what = subject === '0 rows' ? summary : 'a cancel request does not stop a statement'
  return `${what}${withDelivery(step && { ...step, delivery })}`
}
