import { type BasicsSummary, describeCombinations } from '../basics/basics-summary.js'
import { formatResults } from '../evidence/results.js'
import { formatScript } from '../evidence/script.js'
import type { FindingSummary } from '../findings.js'
import { formatFindingStatus, formatOccurrence } from '../format.js'
import { describeExpectedSource } from '../headline/expected-source.js'
import { buildTitle } from '../headline/headline.js'

/** A finding as plain text of a few KB at most, safe to print on a terminal. */
export function formatFindingText(finding: FindingSummary): readonly string[] {
  return [
    `${finding.id}  ${buildTitle(finding)}`,
    `${formatOccurrence(finding)}  ${formatFindingStatus(finding)}`,
    ...formatScript(finding),
    ...formatBothResults(finding),
  ]
}

/** Formats the expected and the actual result, says if PostgreSQL's rules define the expected one, and names the combination. */
export function formatBothResults(
  finding: FindingSummary,
  basics?: BasicsSummary,
): readonly string[] {
  const source = describeExpectedSource(finding.mismatch)
  return [
    ...formatResults(finding),
    ...(source === undefined ? [] : [source]),
    ...describeCombinations(finding.combinations, basics),
  ]
}
