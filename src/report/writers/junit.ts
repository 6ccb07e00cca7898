import junitModule, { type Builder, type TestSuite } from 'junit-report-builder'
import { formatWorkloadName, type OracleSummary, type WorkloadSummary } from '../case-tables.js'
import { formatChange } from '../checks/check-format.js'
import { countFailing } from '../checks/check-summary.js'
import { explainUncountedFinding, type FindingSummary, isCounted } from '../findings.js'
import {
  describeSevereDuplicates,
  formatCaseNotRun,
  formatEvidence,
  formatMismatchKind,
  repeatPerFile,
  replayLines,
} from '../format.js'
import { buildTitle } from '../headline/headline.js'
import { formatKnownDifference, listSeenKnownDifferences } from '../known.js'
import { pluralize } from '../numbers.js'
import type { RunSummary } from '../summary.js'
import { formatFindingText } from './finding-text.js'

// The library's types describe an ES module with a default export, but Node returns the builder itself.
const junit = junitModule as unknown as Builder

const ILLEGAL_IN_XML = /[^\t\n\r\u0020-\ud7ff\ue000-\ufffd\u{10000}-\u{10ffff}]/gu

const RUN_SUITE = 'goldeneye'

/** GitLab drops tests with equal names and compares runs by name, so findings are named by their fingerprints. */
export function formatJunitXml(summary: RunSummary, folder: string): string {
  const builder = junit.newBuilder().name(sanitizeForXml(summary.conclusion))
  runSuite(builder.testSuite().name(RUN_SUITE), summary)
  const placed = repeatPerFile(summary)
  for (const workload of summary.workloads) {
    const suite = builder.testSuite().name(formatSuiteName(workload.workload))
    suite.timestamp(summary.started.startedAt).time(workload.elapsedMs / 1000)
    for (const oracle of workload.oracles) addOracleTestCase(suite, workload, oracle)
    for (const finding of placed.filter((one) => one.workload === workload.workload))
      addFindingTestCase(suite, finding, { summary, folder })
  }
  for (const event of summary.notRun) addNotRunTestCase(builder.testSuite(), event)
  addKnownDifferencesSuite(builder, summary)
  addCheckedCases(builder, summary)
  return builder.build()
}

/** One test for each case of a suite. The names are the same in every run. */
function addCheckedCases(builder: Builder, { checks }: RunSummary): void {
  if (!checks) return
  const suite = builder.testSuite().name('checks')
  for (const { name, counts, changes } of checks.cases) {
    const test = suite.testCase().className('checks').name(sanitizeForXml(name))
    const lines = changes.map((change) =>
      sanitizeForXml(`${change.kind}: ${formatChange(name, change)}`),
    )
    if (countFailing(counts, checks) > 0) test.failure(lines[0]).stacktrace(lines.join('\n'))
    else if (counts.unrecorded > 0)
      test.error(
        lines.find((line) => line.startsWith('unrecorded')),
        'inconclusive',
        lines.join('\n'),
      )
    else if (lines.length > 0) test.standardOutput(lines.join('\n'))
  }
  if (checks.death !== undefined)
    suite
      .testCase()
      .className('checks')
      .name('the subject keeps running')
      .failure(sanitizeForXml(checks.death))
}

function addKnownDifferencesSuite(builder: Builder, { known }: RunSummary): void {
  const seen = listSeenKnownDifferences(known)
  if (seen.length === 0) return
  const suite = builder.testSuite().name('known differences')
  for (const one of seen) {
    const test = suite.testCase().className('known differences').name(sanitizeForXml(one.name))
    test.skipped().standardOutput(sanitizeForXml(formatKnownDifference(one)))
  }
}

/** Fails if the run proves nothing (exit codes 3 and 4), because the other tests would all pass. */
function runSuite(suite: TestSuite, summary: RunSummary): void {
  const test = suite.testCase().className(RUN_SUITE).name('the run is conclusive')
  const output = [summary.conclusion, ...formatEvidence(summary)].join('\n')
  test.time(summary.elapsedMs / 1000).standardOutput(sanitizeForXml(output))
  const conclusive = summary.verdict === 'agree' || summary.verdict === 'findings'
  if (!conclusive) test.error(sanitizeForXml(summary.conclusion), summary.verdict)
}

function addNotRunTestCase(suite: TestSuite, event: RunSummary['notRun'][number]): void {
  const name = formatSuiteName(event.workload)
  const test = suite.name(name).testCase().className(name).name('it can be run')
  const text = sanitizeForXml(formatCaseNotRun(event))
  if (event.isLeftOut) test.skipped().standardOutput(text)
  else test.error(text, 'cannot be run')
}

function addOracleTestCase(
  suite: TestSuite,
  { workload }: WorkloadSummary,
  oracle: OracleSummary,
): void {
  const test = suite
    .testCase()
    .className(formatSuiteName(workload))
    .name(sanitizeForXml(oracle.oracle))
  const reasons = oracle.because.map(({ because, count }) => `${count} × ${because}`)
  const counts = `${oracle.agree} agree, ${oracle.mismatch} mismatch`
  const idle = oracle.notJudged > 0 ? `, ${oracle.notJudged} with nothing to judge` : ''
  const head = `${counts}, ${oracle.inconclusive} inconclusive${idle}`
  test.standardOutput(sanitizeForXml([head, ...reasons].join('\n')))
  if (oracle.agree + oracle.mismatch === 0) test.skipped()
}

function addFindingTestCase(
  suite: TestSuite,
  finding: FindingSummary,
  { summary, folder }: { readonly summary: RunSummary; readonly folder: string },
): void {
  const test = suite.testCase().className(formatSuiteName(finding.workload)).name(finding.id)
  const duplicates = describeSevereDuplicates(summary.findings, [finding])
  const replay = replayLines(summary.started, finding, folder).map((line) => `replay  ${line}`)
  const text = [...formatFindingText(finding), ...duplicates, ...replay].join('\n')
  if (!isCounted(finding)) {
    test.skipped().standardOutput(sanitizeForXml(`${explainUncountedFinding(finding)}: ${text}`))
    return
  }
  test
    .failure(sanitizeForXml(buildTitle(finding)), formatMismatchKind(finding.mismatch))
    .stacktrace(sanitizeForXml(text))
  test.standardOutput(`seen in ${pluralize(finding.seen.length, 'case')}`)
}

function formatSuiteName(workload: string): string {
  return sanitizeForXml(formatWorkloadName(workload))
}

/** The library ends a CDATA section at the second `]]>` in the text, so the text may not contain any. */
function sanitizeForXml(text: string): string {
  return text.replace(ILLEGAL_IN_XML, '').replaceAll(']]>', ']] >')
}
