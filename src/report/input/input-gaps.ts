import { sumBy } from '../case-tables.js'
import type { MissingEvidence } from '../claims.js'
import { escapeInvisible } from '../visible.js'
import type { InputGap } from './input-event.js'
import { formatFailure, type InputSummary } from './input-summary.js'

const WORDING: Readonly<Record<InputGap['kind'], MissingEvidence>> = {
  load: {
    reason: 'tables were empty or incomplete, because a load did not run',
    next: 'make its data available to both sides (docs/reference/formats.md#files-that-statements-read), or load it with INSERT',
  },
  attach: {
    reason: 'a database was missing, because an ATTACH did not run',
    next: "attach a database that both sides can create, such as ':memory:', or a file with --subject-files",
  },
  rewrite: {
    reason: 'a statement was not tested',
    next: 'remove or rephrase the statement, and report it as a goldeneye bug',
  },
}

export function formatGap(gap: InputGap): string {
  return escapeInvisible(`${WORDING[gap.kind].reason}: ${formatFailure(gap)}`)
}

/**
 * A script is one workload, so any gap makes it inconclusive. Test files hold many independent
 * checks, so their gaps must affect most of the run.
 */
export function explainInputGap({ gaps, statements }: InputSummary): MissingEvidence | undefined {
  const isMostlyUntested = sumBy(gaps, (gap) => gap.statements) * 2 > statements
  const gap = gaps.find(({ isTest }) => !isTest || isMostlyUntested)
  return gap && { reason: formatGap(gap), next: WORDING[gap.kind].next }
}
