import { questionsIn } from '../case-tables.js'
import { elsewhereText, isCounted, otherNames } from '../findings.js'
import { seenKnown } from '../known.js'
import type { RunSummary } from '../summary.js'
import { titleOf } from '../words.js'

/** What the page over many runs needs of one: their logs do not fit into memory together. */
export type PastRun = Readonly<ReturnType<typeof pastRun>>

/** In the header of a case file: its id, and the names of its answers. */
const NAMES = /(?<=^-- finding: )\S+|(?<=^-- answers: .*)\w+/gm

export function pastRun(summary: RunSummary, link: string) {
  const { started, reference, subject, verdict, finished, elapsedMs, totals } = summary
  const { startedAt, seed, tool, name } = started
  return {
    ...{ link, name, startedAt, seed, tool, verdict, elapsedMs },
    /** Runs on one subject are compared with each other. */
    subject: subject?.name ?? 'not reached',
    versions: [reference?.version ?? 'none', subject?.version ?? ''],
    /** Whether what it has not seen says anything. */
    isWhole: finished && (verdict === 'agree' || verdict === 'findings'),
    cases: totals.cases - questionsIn(summary.workloads),
    statements: totals.statements + totals.clientStatements,
    reached: totals.features,
    /** How many cases each has had. */
    workloads: new Map(summary.workloads.map(({ workload, cases }) => [workload, cases])),
    /** The names of findings that it shows and that do not count. */
    accepted: [
      ...summary.findings.filter(elsewhereText).map(({ id }) => id),
      ...seenKnown(summary.known).flatMap((one) => one.case?.match(NAMES) ?? []),
    ],
    findings: summary.findings.filter(isCounted).map((finding) => ({
      id: finding.id,
      title: titleOf(finding),
      isFlaky: finding.status === 'flaky',
      alsoAs: otherNames(finding, summary.findings),
      seen: finding.seen,
    })),
  }
}
