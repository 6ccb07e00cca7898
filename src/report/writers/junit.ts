import junitModule, { type Builder, type TestSuite } from 'junit-report-builder'
import type { OracleSummary, WorkloadSummary } from '../case-tables.js'
import { formatChange } from '../checks/check-format.js'
import { countFailing } from '../checks/check-summary.js'
import { explainUncountedFinding, type FindingSummary, isCounted } from '../findings.js'
import {
  describeSevereDuplicates,
  formatEvidence,
  kindText,
  notRunText,
  repeatPerFile,
  replayLines,
  titleOf,
} from '../format.js'
import { knownText, seenKnown } from '../known.js'
import { plural } from '../numbers.js'
import type { RunSummary } from '../summary.js'
import { findingText } from './finding-text.js'

// The library's types describe an ES module with a default export, but Node returns the builder itself.
const junit = junitModule as unknown as Builder

const ILLEGAL_IN_XML = /[^\t\n\r\u0020-\ud7ff\ue000-\ufffd\u{10000}-\u{10ffff}]/gu

const RUN_SUITE = 'goldeneye'

/** GitLab drops tests with equal names and compares runs by name, so findings are named by their fingerprints. */
export function junitXml(summary: RunSummary, folder: string): string {
  const builder = junit.newBuilder().name(xmlSafe(summary.conclusion))
  runSuite(builder.testSuite().name(RUN_SUITE), summary)
  const placed = repeatPerFile(summary)
  for (const workload of summary.workloads) {
    const suite = builder.testSuite().name(xmlSafe(workload.workload))
    suite.timestamp(summary.started.startedAt).time(workload.elapsedMs / 1000)
    for (const oracle of workload.oracles) oracleTest(suite, workload, oracle)
    for (const finding of placed.filter((one) => one.workload === workload.workload))
      findingTest(suite, finding, { summary, folder })
  }
  for (const event of summary.notRun) notRunTest(builder.testSuite(), event)
  knownSuite(builder, summary)
  addCheckedCases(builder, summary)
  return builder.build()
}

/** One test for each case of a suite. The names are the same in every run. */
function addCheckedCases(builder: Builder, { checks }: RunSummary): void {
  if (!checks) return
  const suite = builder.testSuite().name('checks')
  for (const { name, counts, changes } of checks.cases) {
    const test = suite.testCase().className('checks').name(xmlSafe(name))
    const lines = changes.map((change) => xmlSafe(`${change.kind}: ${formatChange(name, change)}`))
    if (countFailing(counts, checks) > 0) test.failure(lines[0]).stacktrace(lines.join('\n'))
    else if (lines.length > 0) test.standardOutput(lines.join('\n'))
  }
  if (checks.death !== undefined)
    suite
      .testCase()
      .className('checks')
      .name('the subject keeps running')
      .failure(xmlSafe(checks.death))
}

function knownSuite(builder: Builder, { known }: RunSummary): void {
  const seen = seenKnown(known)
  if (seen.length === 0) return
  const suite = builder.testSuite().name('known differences')
  for (const one of seen) {
    const test = suite.testCase().className('known differences').name(xmlSafe(one.name))
    test.skipped().standardOutput(xmlSafe(knownText(one)))
  }
}

/** Fails if the run proves nothing (exit codes 3 and 4), because the other tests would all pass. */
function runSuite(suite: TestSuite, summary: RunSummary): void {
  const test = suite.testCase().className(RUN_SUITE).name('the run is conclusive')
  const output = [summary.conclusion, ...formatEvidence(summary)].join('\n')
  test.time(summary.elapsedMs / 1000).standardOutput(xmlSafe(output))
  const conclusive = summary.verdict === 'agree' || summary.verdict === 'findings'
  if (!conclusive) test.error(xmlSafe(summary.conclusion), summary.verdict)
}

function notRunTest(suite: TestSuite, event: RunSummary['notRun'][number]): void {
  const name = xmlSafe(event.workload)
  const test = suite.name(name).testCase().className(name).name('it can be run')
  const text = xmlSafe(notRunText(event))
  if (event.isLeftOut) test.skipped().standardOutput(text)
  else test.error(text, 'cannot be run')
}

function oracleTest(suite: TestSuite, { workload }: WorkloadSummary, oracle: OracleSummary): void {
  const test = suite.testCase().className(xmlSafe(workload)).name(xmlSafe(oracle.oracle))
  const reasons = oracle.because.map(({ because, count }) => `${count} × ${because}`)
  const counts = `${oracle.agree} agree, ${oracle.mismatch} mismatch`
  const idle = oracle.notJudged > 0 ? `, ${oracle.notJudged} with nothing to judge` : ''
  const head = `${counts}, ${oracle.inconclusive} inconclusive${idle}`
  test.standardOutput(xmlSafe([head, ...reasons].join('\n')))
  if (oracle.agree + oracle.mismatch === 0) test.skipped()
}

function findingTest(
  suite: TestSuite,
  finding: FindingSummary,
  { summary, folder }: { readonly summary: RunSummary; readonly folder: string },
): void {
  const test = suite.testCase().className(xmlSafe(finding.workload)).name(finding.id)
  const graver = describeSevereDuplicates(summary.findings, [finding])
  const replay = replayLines(summary.started, finding, folder).map((line) => `replay  ${line}`)
  const text = [...findingText(finding, summary), ...graver, ...replay].join('\n')
  if (!isCounted(finding)) {
    test.skipped().standardOutput(xmlSafe(`${explainUncountedFinding(finding)}: ${text}`))
    return
  }
  test.failure(xmlSafe(titleOf(finding)), kindText(finding.mismatch)).stacktrace(xmlSafe(text))
  test.standardOutput(`seen in ${plural(finding.seen.length, 'case')}`)
}

/** The library ends a CDATA section at the second `]]>` in the text, so the text may not contain any. */
function xmlSafe(text: string): string {
  return text.replace(ILLEGAL_IN_XML, '').replaceAll(']]>', ']] >')
}
