import { type BasicsSummary, describeCombinations } from '../basics/basics-summary.js'
import { formatResults } from '../evidence/results.js'
import { formatScript } from '../evidence/script.js'
import type { FindingSummary } from '../findings.js'
import { formatFindingStatus, formatOccurrence } from '../format.js'
import { describeExpectedSource } from '../headline/expected-source.js'
import { buildTitle } from '../headline/headline.js'
import { listNotes } from '../headline/notes.js'

/** A finding as plain text of a few KB at most, safe to print on a terminal. */
export function formatFindingText(finding: FindingSummary): readonly string[] {
  return [
    `${finding.id}  ${buildTitle(finding)}`,
    `${formatOccurrence(finding)}  ${formatFindingStatus(finding)}`,
    ...formatScript(finding),
    ...formatBothResults(finding),
  ]
}

/** Formats the expected and the actual result, and the notes below them. */
export function formatBothResults(
  finding: FindingSummary,
  basics?: BasicsSummary,
): readonly string[] {
  const source = describeExpectedSource(finding.mismatch)
  return [
    ...formatResults(finding),
    ...listNotes(finding),
    ...(source === undefined ? [] : [source]),
    ...describeCombinations(finding.combinations, basics),
  ]
}
