import { formatCommand } from '../../core/launcher.js'
import { type FindingSummary, NOT_TRIAGED } from '../findings.js'
import { replayLines } from '../format.js'
import type { RunSummary } from '../summary.js'
import type { Layout } from './layout.js'
import type { SummaryRow } from './summary-layout.js'

/** Lists the commands that reproduce and reduce the worst finding, and that print what was left out. */
export function listCommandRows(
  summary: RunSummary,
  { folder, isVerbose }: Layout,
): readonly SummaryRow[] {
  const [first] = summary.findings
  if (!first) return []
  const hasMore = !isVerbose && summary.findings.length > 1
  return [
    ['reproduce', [formatFindingCommand('replay', first, summary, folder)]],
    ['reduce', folder ? listReduceCommands(first, summary, folder) : []],
    ['show all', hasMore ? [formatCommand('report', folder, '--verbose')] : []],
  ]
}

/** `reduce` rejects concurrent clients. `replay` reduces their series of faults, at about a minute per attempt. */
function listReduceCommands(
  finding: FindingSummary,
  summary: RunSummary,
  folder: string,
): readonly string[] {
  const { reduced, observed } = finding
  if (/^-- @client .*"series":/m.test(finding.case) && observed !== undefined)
    return [
      `${formatFindingCommand('replay', { ...finding, recheck: undefined }, summary, folder)} --reduce-budget 20m`,
    ]
  const isUnfinished = reduced?.minimal === false || observed === NOT_TRIAGED
  return isUnfinished && !/^-- @client /m.test(finding.case)
    ? [formatFindingCommand('reduce', finding, summary, folder)]
    : []
}

export function formatFindingCommand(
  command: 'replay' | 'reduce',
  finding: FindingSummary,
  summary: RunSummary,
  folder: string,
): string {
  return replayLines(getTargets(finding, summary), finding, folder, command)[0] ?? ''
}

/** An upstream bug is replayed and reduced without the subject. */
function getTargets({ blame, targets }: FindingSummary, { started, reference }: RunSummary) {
  if (blame !== 'upstream' || !reference) return started
  const at = started.targetFlags.indexOf('--extension-dir')
  const extensions = at < 0 ? [] : started.targetFlags.slice(at, at + 2)
  const names = targets ?? { subject: reference.name, reference: 'none' }
  return {
    targetFlags: ['--subject', names.subject, '--reference', names.reference, ...extensions],
  }
}
