import { alsoShownAs, elsewhereText, isCounted } from '../findings.js'
import { seenKnown } from '../known.js'
import type { RunSummary } from '../summary.js'
import { titleOf } from '../words.js'

/** What the page over many runs needs of one: their logs do not fit into memory together. */
export type PastRun = Readonly<ReturnType<typeof pastRun>>

/** Of a case file. */
const FINDING_LINE = /^-- finding: (\S+)/m

export function pastRun(summary: RunSummary, link: string) {
  const { started, reference, subject, verdict, finished, elapsedMs, totals } = summary
  const { startedAt, seed, tool } = started
  return {
    ...{ link, startedAt, seed, tool, verdict, elapsedMs },
    /** Runs on one subject are compared with each other. */
    subject: subject?.name ?? 'not reached',
    versions: [reference?.version ?? 'none', subject?.version ?? ''],
    /** Whether what it has not seen says anything. */
    isWhole: finished && (verdict === 'agree' || verdict === 'findings'),
    cases: totals.cases,
    statements: totals.statements + totals.clientStatements,
    reached: totals.features,
    /** How many cases each has had. */
    workloads: new Map(summary.workloads.map(({ workload, cases }) => [workload, cases])),
    /** The ids of findings that it shows and that do not count. */
    accepted: [
      ...summary.findings.filter(elsewhereText).map(({ id }) => id),
      ...seenKnown(summary.known).flatMap((one) => FINDING_LINE.exec(one.case ?? '')?.[1] ?? []),
    ],
    findings: summary.findings.filter(isCounted).map((finding) => ({
      id: finding.id,
      title: titleOf(finding),
      isFlaky: finding.status === 'flaky',
      alsoAs: alsoShownAs(finding, summary.findings),
      seen: finding.seen,
    })),
  }
}
