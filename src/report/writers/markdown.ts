import { clip } from '../../model/clip.js'
import { faultTable } from '../faults.js'
import { explainUncountedFinding, type FindingSummary, isCounted } from '../findings.js'
import {
  describeSevereDuplicates,
  formatEvidence,
  formatOccurrence,
  nextText,
  replayLines,
  statusText,
  stepText,
  targetText,
  titleOf,
} from '../format.js'
import { loadTable } from '../loads.js'
import { formatDuration } from '../numbers.js'
import { findingRemarks, listRemarks, type Remarks } from '../remarks.js'
import type { RunSummary } from '../summary.js'
import { attributionTable, oracleTable, type ReportTable, workloadTable } from '../tables.js'
import { visible } from '../visible.js'
import { formatBothResults, statementsOf } from './finding-text.js'

/** GitHub drops a step summary of more than 1 MiB completely, and sometimes silently drops one that is just below. */
const SUMMARY_BYTES_MAX = 900 * 1024

const CASE_LENGTH_MAX = 20_000

const CUT = '\n\n*Truncated. See index.html and findings/ for the full report.*\n'

/**
 * Renders summary.md. It starts with what the reader of a failed job needs: each finding with its
 * SQL and both results.
 */
export function summaryMarkdown(summary: RunSummary, folder: string): string {
  const { started } = summary
  const counted = summary.findings.filter(isCounted)
  const titles = counted.map((finding) => `${finding.id}: ${titleOf(finding)}`)
  const tables = [
    ...[oracleTable(summary), workloadTable(summary)],
    ...[...summary.faults.map(faultTable), ...summary.loads.map(loadTable)],
  ]
  const next = nextText(summary, folder)
  const text = [
    `# ${escapeMarkdown(summary.conclusion)}`,
    ...(titles.length > 1 ? [list({ title: 'At a glance', lines: titles })] : []),
    ...counted.flatMap((finding, at) => [
      `## ${escapeMarkdown(titles[at] ?? '')}`,
      ...describeSevereDuplicates(summary.findings, [finding]).map(escapeMarkdown),
      fence(statementsOf(finding).join('\n'), 'sql'),
      ...answersAndCommand(finding, summary, folder),
      `${escapeMarkdown(formatOccurrence(finding))}, ${escapeMarkdown(stepText(finding))}, ${statusText(finding)}`,
    ]),
    ...listUncounted(summary).map(list),
    `${escapeMarkdown(summary.reason)} (exit code ${summary.exitCode})`,
    ...(next === undefined ? [] : [`Next: ${escapeMarkdown(next)}`]),
    list({ title: 'Evidence', lines: formatEvidence(summary) }),
    [
      `reference ${escapeMarkdown(targetText(summary.reference))}`,
      `subject ${escapeMarkdown(targetText(summary.subject))}`,
      `seed ${started.seed}`,
      formatDuration(summary.elapsedMs),
      `goldeneye ${escapeMarkdown(started.tool)}`,
    ].join(', '),
    ...tables.map(table),
    ...listRemarks(summary).map(list),
  ].join('\n\n')
  return truncateSummary(`${text}\n`)
}

/** Lists the findings that do not fail the run. Duplicates are listed with their group instead. */
function listUncounted({ findings }: RunSummary): readonly Remarks[] {
  const lines = findings
    .filter((finding) => !isCounted(finding) && finding.cause === undefined)
    .map((finding) => `${finding.id}: ${titleOf(finding)} (${explainUncountedFinding(finding)})`)
  return lines.length > 0 ? [{ title: 'Not counted', lines }] : []
}

/** Renders a finding as the body of an issue. Without `folder`, the replay command works from anywhere. */
export function findingMarkdown(
  finding: FindingSummary,
  summary: RunSummary,
  folder: string | undefined,
): string {
  const votes = attributionTable(finding)
  return `${[
    `# ${finding.id}: ${escapeMarkdown(titleOf(finding))}`,
    ...answersAndCommand(finding, summary, folder),
    finding.reduced ? 'Minimal case:' : 'Case:',
    fence(clip(finding.case, CASE_LENGTH_MAX), 'sql'),
    ...(votes ? [table(votes)] : []),
    ...findingRemarks(finding, summary).map(list),
  ].join('\n\n')}\n`
}

function answersAndCommand(
  finding: FindingSummary,
  summary: RunSummary,
  folder: string | undefined,
): readonly string[] {
  const answers = formatBothResults(finding, summary)
  const commands = replayLines(summary.started, finding, folder)
  return [fence(answers.join('\n'), 'text'), fence(commands.join('\n'), 'sh')]
}

function table({ title, heads, rows }: ReportTable): string {
  const line = (cells: readonly string[]) => `| ${cells.map(escapeMarkdown).join(' | ')} |`
  const lines = [line(heads), line(heads.map(() => '---')), ...rows.map(line)]
  return `**${escapeMarkdown(title)}**\n\n${lines.join('\n')}`
}

function list({ title, lines }: Remarks): string {
  return `**${title}**\n\n${lines.map((line) => `- ${escapeMarkdown(line)}`).join('\n')}`
}

/** The text on one line, with everything escaped that has a meaning in Markdown or HTML. */
function escapeMarkdown(text: string): string {
  return visible(text.replace(/\s+/g, ' ').trim()).replace(/[\\`*_[\]<>|#~&@]/g, '\\$&')
}

/**
 * Builds a code block with a fence longer than any backtick run in the text. Control characters are
 * escaped, or tools would treat the file as binary.
 */
function fence(text: string, language: string): string {
  const runs = (text.match(/`+/g) ?? []).map((run) => run.length)
  const ticks = '`'.repeat(Math.max(3, ...runs.map((length) => length + 1)))
  const shown = text.replace(/\n+$/, '').replaceAll(/[^\P{Cc}\n\t]/gu, visible)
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
