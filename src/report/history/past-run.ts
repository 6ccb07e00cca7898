import { formatBuild } from '../../core/build.js'
import { countSmokeChecks } from '../case-tables.js'
import { describeExternalBlame, isCounted, listAliases } from '../findings.js'
import { buildTitle } from '../headline/headline.js'
import { listSeenKnownDifferences } from '../known.js'
import type { RunSummary } from '../summary.js'

/**
 * The part of a run's summary that the history page needs. The full logs of many runs would not fit
 * in memory.
 */
export type PastRun = Readonly<ReturnType<typeof toPastRun>>

/** Matches the finding id and the result digests in the header of a case file. */
const NAMES = /(?<=^-- finding: )\S+|\b(?=\w)(?<=^-- answers: .*)\w+/gm

export function toPastRun(summary: RunSummary, link: string) {
  const { started, reference, subject, verdict, finished, elapsedMs, totals } = summary
  const { startedAt, seed, name } = started
  return {
    link,
    name,
    startedAt,
    seed,
    tool: formatBuild(started),
    verdict,
    elapsedMs,
    /** Only runs on the same subject are compared. */
    subject: subject?.name ?? 'not reached',
    versions: [reference?.version ?? 'none', subject?.version ?? ''],
    /** Whether the run was complete and conclusive, so that the absence of a finding is meaningful. */
    isWhole: finished && (verdict === 'agree' || verdict === 'findings'),
    cases: totals.cases - countSmokeChecks(summary.workloads),
    statements: totals.statements + totals.clientStatements,
    reached: totals.features,
    /** The number of cases per workload. */
    workloads: new Map(summary.workloads.map(({ workload, cases }) => [workload, cases])),
    /** Ids and digests of findings that occurred but do not fail the run. */
    accepted: [
      ...summary.findings.filter(describeExternalBlame).map(({ id }) => id),
      ...listSeenKnownDifferences(summary.known).flatMap((one) => one.case?.match(NAMES) ?? []),
    ],
    findings: summary.findings.filter(isCounted).map((finding) => ({
      id: finding.id,
      title: buildTitle(finding),
      isFlaky: finding.status === 'flaky',
      alsoAs: listAliases(finding, summary.findings),
      seen: finding.seen,
    })),
  }
}
