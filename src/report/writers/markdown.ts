import { formatBuild } from '../../core/build.js'
import { clip } from '../../core/clip.js'
import { findMax } from '../../core/long-lists.js'
import { formatBasics } from '../basics/basics-summary.js'
import { formatScript } from '../evidence/script.js'
import { buildFaultTable } from '../faults.js'
import { explainUncountedFinding, type FindingSummary, isCounted } from '../findings.js'
import {
  describeSevereDuplicates,
  formatEvidence,
  formatFindingStatus,
  formatMismatchStep,
  formatNextStep,
  formatOccurrence,
  formatTargetAndVersion,
  replayLines,
} from '../format.js'
import { groupByHarm } from '../harm-sections.js'
import { buildTitle } from '../headline/headline.js'
import { loadTable } from '../loads.js'
import { formatDuration } from '../numbers.js'
import { hasNoReference } from '../on-both.js'
import type { Remarks } from '../remark-list.js'
import { buildFindingRemarks, listRemarks } from '../remarks.js'
import type { ReportTable } from '../report-table.js'
import type { RunSummary } from '../summary.js'
import { buildAttributionTable, buildOracleTable, buildWorkloadTable } from '../tables.js'
import { escapeInvisible } from '../visible.js'
import { formatBothResults } from './finding-text.js'

/** GitHub drops a step summary of more than 1 MiB completely, and sometimes silently drops one that is just below. */
const SUMMARY_BYTES_MAX = 900 * 1024

const CASE_LENGTH_MAX = 20_000

const CUT = '\n\n*Truncated. See index.html and findings/ for the full report.*\n'

/**
 * Renders summary.md. It starts with what the reader of a failed job needs: each finding with its
 * SQL and both results.
 */
export function renderSummaryMarkdown(summary: RunSummary, folder: string): string {
  const { started } = summary
  const counted = summary.findings.filter(isCounted)
  const titles = counted.map((finding) => `${finding.id}: ${buildTitle(finding)}`)
  const tables = [
    ...[buildOracleTable(summary), buildWorkloadTable(summary)],
    ...[...summary.faults.map(buildFaultTable), ...summary.loads.map(loadTable)],
  ]
  const next = formatNextStep(summary, folder)
  const text = [
    `# ${escapeMarkdown(summary.conclusion)}`,
    ...(titles.length > 1 ? listTitlesByHarm(summary).map(renderRemarkList) : []),
    ...counted.flatMap((finding, at) => [
      `## ${escapeMarkdown(titles[at] ?? '')}`,
      ...describeSevereDuplicates(summary.findings, [finding]).map(escapeMarkdown),
      ...(finding.steps.length > 0
        ? [renderFencedCode(formatScript(finding).join('\n'), 'sql')]
        : []),
      ...renderResultsAndReplay(finding, summary, folder),
      `${escapeMarkdown(formatOccurrence(finding))}, ${escapeMarkdown(formatMismatchStep(finding))}, ${formatFindingStatus(finding)}`,
    ]),
    ...listUncounted(summary).map(renderRemarkList),
    `${escapeMarkdown(summary.reason)} (exit code ${summary.exitCode})`,
    ...(next === undefined ? [] : [`Next: ${escapeMarkdown(next)}`]),
    renderRemarkList({ title: 'Evidence', lines: formatEvidence(summary) }),
    ...(summary.basics ? [`Basics: ${escapeMarkdown(formatBasics(summary.basics))}`] : []),
    [
      `reference ${escapeMarkdown(formatTargetAndVersion(summary.reference))}`,
      `subject ${escapeMarkdown(formatTargetAndVersion(summary.subject))}`,
      `seed ${started.seed}`,
      formatDuration(summary.elapsedMs),
      `goldeneye ${escapeMarkdown(formatBuild(started))}`,
    ].join(', '),
    ...tables.map(renderMarkdownTable),
    ...listRemarks(summary).map(renderRemarkList),
  ].join('\n\n')
  return truncateSummary(`${text}\n`)
}

function listTitlesByHarm({ findings }: RunSummary): readonly Remarks[] {
  return groupByHarm(findings)
    .filter((section) => section.findings.some(isCounted))
    .map((section) => ({
      title: section.name,
      lines: section.findings.map((one) => `${one.id}: ${buildTitle(one)}`),
    }))
}

/** Lists the findings that do not fail the run. Duplicates are listed with their group instead. */
function listUncounted({ findings }: RunSummary): readonly Remarks[] {
  const lines = findings
    .filter((finding) => !isCounted(finding) && finding.cause === undefined)
    .map((finding) => `${finding.id}: ${buildTitle(finding)} (${explainUncountedFinding(finding)})`)
  return lines.length > 0 ? [{ title: 'Not counted', lines }] : []
}

/** Renders a finding as the body of an issue. Without `folder`, the replay command works from anywhere. */
export function renderFindingMarkdown(
  finding: FindingSummary,
  summary: RunSummary,
  folder: string | undefined,
): string {
  const votes = buildAttributionTable(finding)
  return `${[
    `# ${finding.id}: ${escapeMarkdown(buildTitle(finding))}`,
    renderFencedCode(listTargets(finding, summary).join('\n'), 'text'),
    ...renderResultsAndReplay(finding, summary, folder),
    ...listWholeResults(finding),
    finding.reduced ? 'Minimal case:' : 'Case:',
    renderFencedCode(clip(finding.case, CASE_LENGTH_MAX), 'sql'),
    ...(votes ? [renderMarkdownTable(votes)] : []),
    ...buildFindingRemarks(finding, summary).map(renderRemarkList),
  ].join('\n\n')}\n`
}

function listWholeResults({ files }: FindingSummary): readonly string[] {
  const names = [files?.expected, files?.actual].flatMap((name) => (name ? `\`${name}\`` : []))
  return names.length > 0 ? [`Whole results, in the finding's folder: ${names.join(', ')}`] : []
}

/** An upstream bug is a wrong result of the reference, and does not involve the subject. */
function listTargets({ blame, targets }: FindingSummary, summary: RunSummary): readonly string[] {
  const reference = `reference  ${targets?.subject ?? formatTargetAndVersion(summary.reference)}`
  if (blame === 'upstream') return [reference]
  return [
    ...(hasNoReference(summary) ? [] : [reference]),
    `subject    ${formatTargetAndVersion(summary.subject)}`,
  ]
}

function renderResultsAndReplay(
  finding: FindingSummary,
  summary: RunSummary,
  folder: string | undefined,
): readonly string[] {
  const answers = formatBothResults(finding, summary.basics)
  const commands = replayLines(summary.started, finding, folder)
  return [renderFencedCode(answers.join('\n'), 'text'), renderFencedCode(commands.join('\n'), 'sh')]
}

function renderMarkdownTable({ title, heads, rows }: ReportTable): string {
  const line = (cells: readonly string[]) => `| ${cells.map(escapeMarkdown).join(' | ')} |`
  const lines = [line(heads), line(heads.map(() => '---')), ...rows.map(line)]
  return `**${escapeMarkdown(title)}**\n\n${lines.join('\n')}`
}

function renderRemarkList({ title, lines }: Remarks): string {
  return `**${title}**\n\n${lines.map((line) => `- ${escapeMarkdown(line)}`).join('\n')}`
}

/** The text on one line, with everything escaped that has a meaning in Markdown or HTML. */
function escapeMarkdown(text: string): string {
  return escapeInvisible(text.replace(/\s+/g, ' ').trim()).replace(/[\\`*_[\]<>|#~&@]/g, '\\$&')
}

/**
 * Builds a code block with a fence longer than any backtick run in the text. Control characters are
 * escaped, or tools would treat the file as binary.
 */
function renderFencedCode(text: string, language: string): string {
  const runs = (text.match(/`+/g) ?? []).map((run) => run.length)
  const ticks = '`'.repeat(
    findMax(
      runs.map((length) => length + 1),
      3,
    ),
  )
  const shown = text.replace(/(?<!\n)\n+$/, '').replaceAll(/[^\P{Cc}\n\t]/gu, escapeInvisible)
  return `${ticks}${language}\n${shown}\n${ticks}`
}

function truncateSummary(text: string): string {
  const bytes = Buffer.from(text)
  if (bytes.length <= SUMMARY_BYTES_MAX) return text
  // Cutting by bytes may split a character. It is dropped together with the last, incomplete line.
  const head = bytes.subarray(0, SUMMARY_BYTES_MAX).toString('utf8')
  const open = (head.match(/^`{3,}/gm) ?? []).length % 2 === 1 ? '\n```' : ''
  return `${head.slice(0, head.lastIndexOf('\n'))}${open}${CUT}`
}
