import type { CountedReason, EventOf } from './events.js'
import { countWaits, type WaitedGroup } from './waited.js'

type CaseFinished = EventOf<'case-finished'>

/** The key under which `clients` counts the statements of concurrent clients. */
export const CLIENT_STATEMENTS = { what: 'clients', because: 'statements' } as const

/** The `what` under which `failures` counts statements that goldeneye did not send. */
export const UNSENT_STATEMENT = 'unsent statement'

export type OracleSummary = CaseTables['oracles'][number]

export type WorkloadSummary = CaseTables['workloads'][number]

/** The workload name for the smoke checks that start a run of all workloads. */
export const SMOKE_CHECK_WORKLOAD = 'questions'

/** The workload name for capability probes that got no valid response. */
export const PROBE_WORKLOAD = 'probe'

/** Returns the name to show for a stored workload name. */
export function formatWorkloadName(workload: string): string {
  return workload === SMOKE_CHECK_WORKLOAD ? 'smoke checks' : workload
}

/** Replaces the stored workload names in a text such as `questions #3: running`. */
export function formatActivityText(text: string): string {
  return text.replaceAll(/(?<!\S)\S+(?= #\d)/g, formatWorkloadName)
}

/** Smoke checks and probes are the same in every run, so they do not count as cases. */
export function isSmokeCheck(workload: string): boolean {
  return workload === SMOKE_CHECK_WORKLOAD || workload === PROBE_WORKLOAD
}

export function countSmokeChecks(workloads: readonly WorkloadSummary[]): number {
  return sumBy(workloads, ({ workload, cases }) => (isSmokeCheck(workload) ? cases : 0))
}

export type CaseTables = Readonly<ReturnType<typeof buildCaseTables>>

/**
 * Aggregates the finished cases. `waited` holds client wait times, which are all that is known of
 * an unfinished case.
 */
export function buildCaseTables(
  cases: readonly CaseFinished[],
  waited: readonly WaitedGroup[] = [],
) {
  const isOf = (group: WaitedGroup) => (one: CaseFinished) =>
    one.workload === group.workload && one.index === group.index
  const cut = waited.filter((group) => !cases.some(isOf(group)))
  return {
    totals: { ...countStatements(cases), features: collectNewFeatures(cases).length },
    workloads: [...Map.groupBy(cases, (event) => event.workload)].map(([workload, group]) => ({
      workload,
      ...countStatements(group),
      features: collectNewFeatures(group),
      elapsedMs: sumBy(group, (event) => event.elapsedMs),
      oracles: countVerdicts(group),
    })),
    oracles: countVerdicts(cases),
    ignored: mergeReasons(cases.flatMap((event) => event.ignored)),
    skipped: mergeReasons(cases.flatMap((event) => event.skipped)),
    /** Statements that were sent as a simple query although the plan specified a different protocol mode. */
    simplified: mergeReasons(cases.flatMap((event) => event.simplified)),
    statementKinds: cases.flatMap(({ statementKinds = [] }) => statementKinds),
    failures: mergeReasons(cases.flatMap((event) => event.failures)),
    clients: mergeReasons([...cases.flatMap((event) => event.clients), ...cut.flatMap(countWaits)]),
    loads: [...cases, ...cut].flatMap(({ workload, index, load }) =>
      load ? [{ ...load, workload, index }] : [],
    ),
  }
}

/** Merges equal reasons and adds their counts; the most frequent comes first. */
export function mergeReasons(
  reasons: readonly CountedReason[],
  alike = (because: string) => because,
): readonly CountedReason[] {
  return [
    ...Map.groupBy(reasons, ({ what, because, reason }) =>
      JSON.stringify([what, alike(because), reason]),
    ).values(),
  ]
    .map((same) => ({ ...(same[0] as CountedReason), count: sumBy(same, (one) => one.count) }))
    .sort((a, b) => b.count - a.count)
}

function countStatements(cases: readonly CaseFinished[]) {
  return {
    cases: cases.length,
    statements: sumBy(cases, (event) => event.statements),
    /**
     * Statements that concurrent clients sent to the subject. Some may have been replayed on the
     * reference.
     */
    clientStatements: sumBy(cases, countClientStatements),
    executedOnBoth: sumBy(cases, (event) => event.executedOnBoth),
    failedOnBoth: sumBy(cases, (event) => event.failedOnBoth),
  }
}

/** Returns 0 if the case had no clients, and for older logs. */
export function countClientStatements({ clients }: Pick<CaseFinished, 'clients'>): number {
  const { what, because } = CLIENT_STATEMENTS
  return clients.find((one) => one.what === what && one.because === because)?.count ?? 0
}

function countVerdicts(cases: readonly CaseFinished[]) {
  const verdicts = cases.flatMap((event) => event.verdicts)
  const idle = cases.flatMap((event) => event.notJudgedBy)
  const names = new Set([...verdicts.map(({ oracle }) => oracle), ...idle])
  return [...names].map((oracle) => {
    const group = verdicts.filter((verdict) => verdict.oracle === oracle)
    const count = (kind: string) => group.filter((verdict) => verdict.verdict === kind).length
    return {
      oracle,
      agree: count('agree'),
      mismatch: count('mismatch'),
      inconclusive: count('inconclusive'),
      ...(group.length > 0 && group.every((one) => one.isOutOfScope) && { isOutOfScope: true }),
      /** Cases that contained nothing for this oracle to judge. */
      notJudged: idle.filter((name) => name === oracle).length,
      because: mergeReasons(group.flatMap((verdict) => extractInconclusiveReason(verdict))),
    }
  })
}

function extractInconclusiveReason(
  verdict: CaseFinished['verdicts'][number],
): readonly CountedReason[] {
  if (verdict.verdict !== 'inconclusive') return []
  const because = verdict.because ?? 'no reason given'
  return [{ what: verdict.oracle, because, count: 1 }]
}

function collectNewFeatures(cases: readonly CaseFinished[]): readonly string[] {
  return [...new Set(cases.flatMap((event) => event.newFeatures))]
}

export function sumBy<T>(items: readonly T[], count: (item: T) => number): number {
  return items.reduce((total, item) => total + count(item), 0)
}
