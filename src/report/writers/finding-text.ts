import { clip } from '../../core/clip.js'
import type { FindingSummary } from '../findings.js'
import {
  formatFindingStatus,
  formatFindingTitle,
  formatMismatchStep,
  formatOccurrence,
  formatSendComment,
  formatTargetAndVersion,
} from '../format.js'
import { formatSides } from '../headline/change-format.js'
import { describeExpectedSource } from '../headline/expected-source.js'
import { pluralize } from '../numbers.js'
import { hasNoReference, type WithReference } from '../on-both.js'
import { buildSideBySideDiff, type ValueSide } from '../side-by-side.js'
import type { RunSummary } from '../summary.js'
import { collapseToOneLine, escapeInvisible, escapeSignificantWhitespace } from '../visible.js'

const LINE_LENGTH_MAX = 200
const STATEMENT_LENGTH_MAX = 1_000

/** The most steps in a text report; the case file next to it has all of them. */
const STEPS_SHOWN_MAX = 12

/** A finding as plain text of a few KB at most, safe to print on a terminal. */
export function formatFindingText(
  finding: FindingSummary,
  summary: RunSummary,
  valueLinesMax?: number,
): readonly string[] {
  return [
    `${finding.id}  ${formatFindingTitle(finding)}`,
    `${formatOccurrence(finding)}  ${formatMismatchStep(finding)}  ${formatFindingStatus(finding)}`,
    ...formatBothResults(finding, summary, valueLinesMax),
    ...formatStepLines(finding, summary),
  ]
}

/** Formats the expected and actual results. Without a reference, the expected result comes from an oracle. */
export function formatBothResults(
  { mismatch, subjectAlone, blame, targets }: FindingSummary,
  summary: RunSummary,
  linesMax?: number,
): readonly string[] {
  const { reference, subject } = buildSideBySideDiff(...formatSides(mismatch), linesMax)
  // Neither node is known to be the correct one.
  if (mismatch.code === 'nodes-diverge')
    return [
      'one node',
      ...formatValueLines(reference),
      'another node',
      ...formatValueLines(subject),
    ]
  const source = describeExpectedSource(mismatch)
  return [
    subjectAlone || blame === 'upstream' || hasNoReference(summary)
      ? 'expected'
      : `reference  ${formatTargetAndVersion(summary.reference)}`,
    ...formatValueLines(reference),
    blame === 'upstream'
      ? `reference  ${targets ? escapeInvisible(targets.subject) : formatTargetAndVersion(summary.reference)}`
      : `subject    ${formatTargetAndVersion(summary.subject)}`,
    ...formatValueLines(subject),
    ...(source === undefined ? [] : [source]),
  ]
}

/** The lines of one value, indented. A line that the other side lacks ends in `◀`. */
function formatValueLines({ lines, hidden }: ValueSide): readonly string[] {
  const shown = lines.map(({ text, differs }) => {
    const line = clip(escapeInvisible(text), LINE_LENGTH_MAX)
    return `    ${line === '' ? '(empty)' : line}${differs ? '  ◀' : ''}`
  })
  return hidden > 0 ? [...shown, `    … ${pluralize(hidden, 'more line')}`] : shown
}

/** Returns the minimal case's statements up to the mismatch, as runnable SQL. */
export function listReproStatements({
  steps,
  mismatch,
  case: whole,
}: FindingSummary): readonly string[] {
  if (steps.length === 0) return whole.split('\n').slice(0, STEPS_SHOWN_MAX)
  const end = mismatch.stepIndex === undefined ? steps.length : mismatch.stepIndex + 1
  const isAlone = new Set(steps.map(({ session }) => session)).size === 1
  return steps.slice(Math.max(0, end - STEPS_SHOWN_MAX), end).map((step) => {
    const { session, text } = step
    const sql = clip(text.trim().replace(/;$/, ''), STATEMENT_LENGTH_MAX)
    return `${sql.split('\n').map(escapeInvisible).join('\n')};${formatSendComment(step)}${isAlone ? '' : ` -- ${escapeInvisible(session)}`}`
  })
}

function formatStepLines(
  { steps, mismatch }: FindingSummary,
  summary: WithReference,
): readonly string[] {
  const end = mismatch.stepIndex === undefined ? steps.length : mismatch.stepIndex + 1
  const first = Math.max(0, end - STEPS_SHOWN_MAX)
  const lines = steps.slice(first, end).map((step, offset) => {
    const culprit = first + offset === mismatch.stepIndex ? '▶' : ' '
    const sql =
      clip(collapseToOneLine(escapeSignificantWhitespace(step.text)), LINE_LENGTH_MAX) +
      formatSendComment(step)
    const sides = hasNoReference(summary) ? [step.subject] : [step.reference, step.subject]
    const answers = sides.map((text) => clip(escapeInvisible(text), LINE_LENGTH_MAX / sides.length))
    const said = answers.some(Boolean) ? `  [${answers.map((one) => one || '–').join(' | ')}]` : ''
    return `  ${culprit} ${escapeInvisible(step.session)}  ${sql}${said}`
  })
  return first > 0 ? [`    … ${pluralize(first, 'earlier step')}`, ...lines] : lines
}
