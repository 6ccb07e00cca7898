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
import { listRemarks, type Remarks } from '../remarks.js'
import type { RunSummary } from '../summary.js'
import { escapeInvisible } from '../visible.js'
import { formatFindingText } from '../writers/finding-text.js'
import { createPainter, type Paint, type TextColour } from './paint.js'
import { formatSummaryRows } from './summary-rows.js'

const FINDINGS_SHOWN_MAX = 5
const FINDINGS_LISTED_MAX = 20

export interface FinalOptions {
  readonly color: boolean
  readonly folder: string
}

/** Formats the final output of a run: the findings, the remarks, and last the summary rows. */
export function formatFinalSummary(summary: RunSummary, options: FinalOptions): readonly string[] {
  const paint = createPainter(options.color)
  const groups = summary.findings.filter(({ cause }) => cause === undefined)
  const triaged = groups.filter(({ observed }) => observed !== NOT_TRIAGED)
  // An unreduced case is too long to read on a terminal.
  const shown = (triaged.some(isCounted) ? triaged : groups).slice(0, FINDINGS_SHOWN_MAX)
  const others = groups.filter((one) => !shown.includes(one))
  const rest = others.slice(0, FINDINGS_LISTED_MAX)
  const [hidden, waiting] = [others.length - rest.length, groups.length - triaged.length]
  const sections = [
    summary.changes.map((one) => `  ${escapeInvisible(formatCountedChange(one))}`),
    ...shown.map((finding) => formatFindingBlock(finding, summary, options)),
    [
      ...rest.map((finding) => formatFindingLine(finding, paint)),
      ...(hidden > 0 ? [`and ${pluralize(hidden, 'more finding')} in the report`] : []),
      ...(waiting > 0
        ? [
            `${pluralize(waiting, 'finding')} not reduced yet; reduce one with: npx --no-install goldeneye reduce ID`,
          ]
        : []),
    ],
    [...formatRemarkLines(summary, paint), ...formatUnrepairedLines(summary)],
    formatSummaryRows(summary, options.folder, paint),
  ]
  return sections.flatMap((lines) => (lines.length > 0 ? ['', ...lines] : []))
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
    rest > 1
      ? [...lines.slice(0, linesMax), `and ${formatCount(rest)} more of this kind in the report`]
      : lines
  return all
    .map((line) => escapeInvisible(mark + line))
    .map((line) => (tone ? paint(tone, line) : line))
}

export function formatFindingBlock(
  finding: FindingSummary,
  summary: RunSummary,
  { color, folder }: FinalOptions,
): readonly string[] {
  const paint = createPainter(color)
  const [title, ...lines] = formatFindingText(finding, summary)
  const commandLine = (command: 'replay' | 'reduce') =>
    `    ${command}     ${replayLines(getTargets(finding, summary), finding, folder, command)[0]}`
  return [
    paint(pickFindingColour(finding), `${pickFindingGlyph(finding)} ${title}`),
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
