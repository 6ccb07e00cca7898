import { LAUNCHER } from '../../core/launcher.js'
import { formatAcceptedFailures } from '../checks/check-format.js'
import { type FindingSummary, isCounted, NOT_TRIAGED } from '../findings.js'
import {
  formatCountedChange,
  formatFindingStatus,
  formatFindingTitle,
  formatOccurrence,
  formatUnrepairedLines,
  replayLines,
} from '../format.js'
import { formatCount, pluralize } from '../numbers.js'
import type { Remarks } from '../remark-list.js'
import { listRemarks } from '../remarks.js'
import type { RunSummary } from '../summary.js'
import { escapeInvisible } from '../visible.js'
import { formatFindingText } from '../writers/finding-text.js'
import { createPainter, type Paint, type TextColour } from './paint.js'
import { formatSummaryRows } from './summary-rows.js'

const FINDINGS_SHOWN_MAX = 5
/** Leaves room for the lines printed during a default run, which prints at most 150 in all. */
const LINES_MAX = 114
/** The lines that are kept for one-line findings, however long the full ones are. */
const LISTED_MIN = 15
const VALUE_LINES_MAX = 4

export interface FinalOptions {
  readonly color: boolean
  readonly folder: string
}

/** Formats the final output of a run: the findings, the remarks, and last the summary rows. */
export function formatFinalSummary(summary: RunSummary, options: FinalOptions): readonly string[] {
  const paint = createPainter(options.color)
  const changes = summary.changes.map((one) => `  ${escapeInvisible(formatCountedChange(one))}`)
  const hasUncounted = summary.findings.some((one) => one.cause === undefined && !isCounted(one))
  const end = joinSections([
    hasUncounted ? [UNCOUNTED_LEGEND] : [],
    [...formatRemarkLines(summary, paint), ...formatUnrepairedLines(summary)],
    formatAcceptedFailures(summary.checks),
    formatSummaryRows(summary, options.folder, paint),
  ])
  const findings = formatGroups(summary, options, LINES_MAX - end.length)
  return [...joinSections([changes]), ...findings, ...end]
}

function joinSections(sections: readonly (readonly string[])[]): readonly string[] {
  return sections.flatMap((lines) => (lines.length > 0 ? ['', ...lines] : []))
}

/** Prints the first confirmed groups in full, and as many others as fit on one line each. */
function formatGroups(
  summary: RunSummary,
  options: FinalOptions,
  linesMax: number,
): readonly string[] {
  const groups = summary.findings.filter(({ cause }) => cause === undefined)
  const rest = new Set(groups)
  const blocks: string[] = []
  for (const finding of selectFullFindings(groups)) {
    const block = ['', ...formatFindingBlock(finding, summary, options)]
    const reserved = Math.min(rest.size - 1, LISTED_MIN) + LIST_FRAME_LINES
    if (blocks.length > 0 && blocks.length + block.length + reserved > linesMax) break
    blocks.push(...block)
    rest.delete(finding)
  }
  const paint = createPainter(options.color)
  const listed = [...rest].slice(0, Math.max(0, linesMax - blocks.length - LIST_FRAME_LINES))
  const hidden = rest.size - listed.length
  const waiting = groups.filter(({ observed }) => observed === NOT_TRIAGED).length
  const list = [
    ...listed.map((one) => formatFindingLine(one, paint) + formatMemberCount(one, summary)),
    hidden > 0 && `and ${pluralize(hidden, 'more finding')} in the report`,
    waiting > 0 &&
      `${pluralize(waiting, 'finding')} not reduced yet; reduce one with: ${LAUNCHER} reduce ID`,
  ]
  return [...blocks, ...joinSections([list.filter((line) => line !== false)])]
}

/** The empty line above the list, and the two notes below it. */
const LIST_FRAME_LINES = 3

const UNCOUNTED_LEGEND =
  '(? marks a mismatch that does not count as a finding; its status says why)'

/** If nothing was confirmed, a finding that could not be rerun, such as a fatal crash, is the only lead. */
function selectFullFindings(groups: readonly FindingSummary[]): readonly FindingSummary[] {
  const confirmed = groups.filter(({ status, recheck }) => recheck || status !== 'unconfirmed')
  const shown = confirmed.some(isCounted)
    ? confirmed
    : groups.filter(({ observed }) => observed !== NOT_TRIAGED)
  return shown.slice(0, FINDINGS_SHOWN_MAX)
}

function formatMemberCount({ id }: FindingSummary, { findings }: RunSummary): string {
  const { length } = findings.filter(({ cause }) => cause === id)
  return length > 0 ? `  (+${formatCount(length)} similar)` : ''
}

/** Limits on the remarks printed after the findings, in total and per kind. The report has all of them. */
const REMARKS_MAX = 8
const REMARKS_OF_KIND_MAX = 5

function formatRemarkLines(summary: RunSummary, paint: Paint): readonly string[] {
  const kinds = listRemarks(summary, 'terminal').filter(({ mark }) => mark !== undefined)
  const withAtMost = (linesMax: number) =>
    kinds.flatMap((one) => formatRemarkGroup(one, linesMax, paint))
  const isShort = (lines: readonly string[]) => lines.length <= REMARKS_MAX + 1
  // Many remarks of one kind must not hide the only one of the next.
  const ways = Array.from({ length: REMARKS_OF_KIND_MAX }, (_, at) => withAtMost(at + 1))
  const all = ways.findLast(isShort) ?? withAtMost(1)
  if (isShort(all)) return all
  const rest = pluralize(all.length - REMARKS_MAX, 'more remark')
  return [...all.slice(0, REMARKS_MAX), `and ${rest} in the report`]
}

function formatRemarkGroup({ lines, mark, tone }: Remarks, linesMax: number, paint: Paint) {
  const rest = lines.length - linesMax
  const all =
    rest > 1 ? [...lines.slice(0, linesMax), `and ${formatCount(rest)} more in the report`] : lines
  return all
    .map((line) => escapeInvisible(mark + line))
    .map((line) => (tone ? paint(tone, line) : line))
}

function formatFindingBlock(
  finding: FindingSummary,
  summary: RunSummary,
  { color, folder }: FinalOptions,
): readonly string[] {
  const paint = createPainter(color)
  const [title, place, ...lines] = formatFindingText(finding, summary, VALUE_LINES_MAX)
  const commandLine = (command: 'replay' | 'reduce') =>
    `    ${finding.recheck && command === 'replay' ? 'rerun ' : command}     ${replayLines(getTargets(finding, summary), finding, folder, command)[0]}`
  return [
    paint(pickFindingColour(finding), `${pickFindingGlyph(finding)} ${title}`),
    `    ${place}${formatMemberCount(finding, summary)}`,
    ...lines.map(
      (line) => `    ${line.endsWith('◀') || line.includes('▶') ? paint('fail', line) : line}`,
    ),
    commandLine('replay'),
    ...(folder && finding.reduced?.minimal === false
      ? [`${commandLine('reduce')}  # not minimal yet`]
      : []),
  ]
}

/** One finding on one line, printed when it is found and at the end of a long list. */
export function formatFindingLine(finding: FindingSummary, paint: Paint): string {
  const text = `${pickFindingGlyph(finding)} ${finding.id}  ${formatFindingTitle(finding)}`
  return `${paint(pickFindingColour(finding), text)}  ${formatOccurrence(finding)}  ${formatFindingStatus(finding)}`
}

function pickFindingColour(finding: FindingSummary): TextColour {
  return isCounted(finding) ? 'fail' : 'info'
}

function pickFindingGlyph(finding: FindingSummary): string {
  return isCounted(finding) ? '✗' : '?'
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
