import { renameSync, rmSync, symlinkSync } from 'node:fs'
import { basename, dirname, join, relative } from 'node:path'
import { writeWholeFile } from '../core/files/write-file.js'
import { formatCommand } from '../core/launcher.js'
import { writeOrThrowUsageError } from '../core/write-errors.js'
import { EVENTS_FILE } from './event-log.js'
import { type FindingSummary, isCounted } from './findings.js'
import { replayLines } from './format.js'
import { renderReportPage } from './html/page.js'
import { excerptStoredCases } from './long-texts.js'
import { maskUrlSecrets } from './mask.js'
import { readEvents } from './read-events.js'
import { type RunSummary, summarizeRun } from './summary.js'
import { formatCodeQualityReport } from './writers/codequality.js'
import { formatJunitXml } from './writers/junit.js'
import { renderFindingMarkdown, renderSummaryMarkdown } from './writers/markdown.js'

/** The reports that can be requested by name (`--reporter html,junit`); run.json and findings/ are always written. */
export const FILE_REPORTERS = ['json', 'html', 'junit', 'markdown', 'codequality'] as const

export type FileReporter = (typeof FILE_REPORTERS)[number]

const FILES: Readonly<Record<FileReporter, ReportFile>> = {
  json: {
    file: 'report.json',
    text: (summary, folder) => stringifyWithBigInts(reportJson(summary, folder)),
  },
  html: { file: 'index.html', text: renderReportPage },
  junit: { file: 'junit.xml', text: formatJunitXml },
  markdown: { file: 'summary.md', text: renderSummaryMarkdown },
  codequality: { file: 'codequality.json', text: formatCodeQualityReport },
}

interface ReportFile {
  readonly file: string
  readonly text: (summary: RunSummary, folder: string) => string
}

export function readRun(folder: string): RunSummary {
  return summarizeRun(maskUrlSecrets(readEvents(join(folder, EVENTS_FILE))))
}

/** Regenerates all reports from the event log, overwriting any edits. Throws UsageError. */
export function renderRun(
  folder: string,
  reporters: readonly FileReporter[] = FILE_REPORTERS,
): RunSummary {
  const summary = readRun(folder)
  writeReports(folder, summary, reporters)
  return summary
}

/** Writes `run.json`, the folder of each finding, and the file of each reporter. Throws UsageError. */
export function writeReports(
  folder: string,
  summary: RunSummary,
  reporters: readonly FileReporter[],
): void {
  const shown = formatDisplayPath(folder)
  writeOrThrowUsageError(`the report in ${folder}`, formatFreeSpaceHint(folder), () => {
    writeWholeFile(join(folder, 'run.json'), stringifyWithBigInts(runJson(summary)), 'replace')
    for (const finding of summary.findings) writeFinding(finding, summary, folder)
    for (const { file, text } of reporters.map((name) => FILES[name]))
      writeWholeFile(join(folder, file), text(summary, shown), 'replace')
  })
}

export function writeLastRunFile(folder: string, summary: RunSummary): void {
  const { started, exitCode: exit, findings } = summary
  const last = { run: started.run, exit, findings: findings.map(({ id }) => id) }
  writeWholeFile(join(dirname(folder), '.last-run.json'), stringifyWithBigInts(last), 'replace')
  updateSymlink(join(dirname(folder), 'latest'), basename(folder))
}

/** Shortens a folder for display: relative to the working directory if it is inside it. */
export function formatDisplayPath(folder: string): string {
  const path = relative('', folder)
  return path === '' || path.startsWith('..') ? folder : path
}

function writeFinding(finding: FindingSummary, summary: RunSummary, folder: string): void {
  const directory = join(folder, 'findings', finding.id)
  writeWholeFile(
    join(directory, 'finding.md'),
    renderFindingMarkdown(finding, summary, formatDisplayPath(folder)),
    'replace',
  )
  writeWholeFile(join(directory, 'case.sql'), finding.case, 'replace')
  // case.sql is always a copy, because users edit it.
  const stored = finding.files?.originalCase
  const original = stored ? { sameAs: join(directory, stored) } : finding.originalCase
  writeWholeFile(join(directory, 'original.case.sql'), original, 'replace')
  if (finding.test !== undefined)
    writeWholeFile(join(directory, 'repro.test'), finding.test, 'replace')
  const { mismatch, oracle, status, attribution, seen, steps, files } = finding
  const record = { schema: 'goldeneye.mismatch/1', id: finding.id, oracle, status }
  const rest = { attribution: attribution ?? null, mismatch, files, steps, seen }
  writeWholeFile(
    join(directory, 'mismatch.json'),
    stringifyWithBigInts({ ...record, ...rest }),
    'replace',
  )
}

function formatFreeSpaceHint(folder: string): string {
  return `free up disk space, then run: ${formatCommand('report', folder)}`
}

function runJson({ started, elapsedMs, finished, exitCode, reason, ...summary }: RunSummary) {
  const targets = { reference: summary.reference ?? null, subject: summary.subject ?? null }
  const end = { elapsedMs, finished, exitCode, reason }
  return { schema: 'goldeneye.run/1', ...started, targets, ...end }
}

function updateSymlink(link: string, target: string): void {
  const draft = `${link}.${process.pid}.tmp`
  try {
    symlinkSync(target, draft)
    renameSync(draft, link)
  } catch {
    // `latest` is only a convenience. It may already be a folder of the user's, or creating links may need a privilege.
    rmSync(draft, { force: true })
  }
}

function stringifyWithBigInts(value: unknown): string {
  const decimal = (_key: string, item: unknown) => (typeof item === 'bigint' ? `${item}` : item)
  return `${JSON.stringify(value, decimal, 2)}\n`
}

/** Other programs must ignore fields that they do not know. The number in `schema` changes when a field's meaning does. */
export function reportJson(summary: RunSummary, folder: string) {
  const { started, reference, subject, findings, fixedCases, changes } = summary
  const { verdict, exitCode, conclusion, reason, next = null, finished, elapsedMs } = summary
  const { totals, oracles, workloads, groups, open, unfollowed, known, ignored } = summary
  const { skipped, simplified, clients, loads, notRun, incidents, lost } = summary
  const { run: id, name, startedAt, seed, tool: version, gitSha = null } = started
  return {
    schema: 'goldeneye.report/1',
    tool: { name: 'goldeneye', version, gitSha },
    run: { id, name, startedAt, elapsedMs, seed, finished },
    targets: [
      ...(reference ? [{ role: 'reference', ...reference }] : []),
      ...(subject ? [{ role: 'subject', ...subject }] : []),
    ],
    verdict: { verdict, exitCode, conclusion, reason, next },
    claims: summary.claims,
    ...(summary.cluster && { cluster: summary.cluster }),
    unrepaired: summary.unrepaired,
    totals,
    oracles,
    workloads,
    groups,
    open,
    unfollowed,
    known,
    ignored,
    skipped,
    simplified,
    clients,
    loads,
    notRun,
    incidents,
    lost,
    ...(summary.input.groups.length > 0 && { input: summary.input }),
    ...(summary.checks && { checks: summary.checks }),
    findings: findings.map((one) => ({
      ...excerptStoredCases(one),
      isCounted: isCounted(one),
      replay: replayLines(started, one, folder),
    })),
    mended: fixedCases.map(({ workload, mended: was }) => ({ workload, was })),
    changes: changes.map(({ what, because, count }) => ({ what, because, count })),
  }
}
