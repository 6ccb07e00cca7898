import { sumBy } from '../case-tables.js'
import { type Claim, type RunEvent, stripEventEnvelope } from '../events.js'
import { type CheckCounts, countsSchema } from './check-events.js'

export type CheckSummary = NonNullable<ReturnType<typeof summarizeChecks>>

/** Undefined for a run that has no expectations or baseline. */
export function summarizeChecks(events: readonly RunEvent[]) {
  const starts = events.filter((event) => event.type === 'checks-started')
  const [first] = starts
  if (!first) return undefined
  const checked = events.filter((event) => event.type === 'case-checked')
  // A case that ran twice, as in a retried shard, counts once with its worse result.
  const worseLast = checked.toSorted(
    (one, other) =>
      one.counts.regression - other.counts.regression ||
      one.counts.unrecorded - other.counts.unrecorded,
  )
  const byName = new Map(
    [...checked, ...worseLast].map((event) => [
      event.name,
      stripEventEnvelope<'case-checked'>(event),
    ]),
  )
  const cases = [...byName.values()]
  const totals = countsSchema
    .keyof()
    .options.map((key) => [key, sumBy(cases, ({ counts }) => counts[key])])
  const shards = new Map(starts.map((start) => [start.shard, start.cases ?? 0]))
  return {
    mode: first.mode,
    source: first.source,
    isStrict: starts.some(({ isStrict }) => isStrict),
    isPartial: first.isPartial,
    accepted: events.find((event) => event.type === 'failures-accepted')?.groups,
    caseCount: Math.max(
      cases.length,
      sumBy([...shards.values()], (count) => count),
    ),
    counts: Object.fromEntries(totals) as CheckCounts,
    cases,
    changedSettings: starts.find((one) => one.changedSettings)?.changedSettings,
    death: events.find((event) => event.type === 'subject-died')?.reason,
  }
}

/** The number of checks that fail the job. */
export function countFailing(counts: CheckCounts, { mode, isStrict }: CheckSummary): number {
  if (mode === 'update') return 0
  return (
    counts.regression +
    (isStrict ? counts.fixed + counts.changed + counts.exposed + counts.flaky : 0)
  )
}

export function hasFailed(checks: CheckSummary): boolean {
  const { death, changedSettings, counts } = checks
  return (changedSettings ?? death) !== undefined || countFailing(counts, checks) > 0
}

/** Exit code 0 requires a verdict for every case of a suite, and statements that succeeded on both sides. */
export function listCheckClaims(
  { mode, cases, caseCount, counts, isPartial }: CheckSummary,
  totals: { readonly statements: number; readonly executedOnBoth: number },
): readonly Claim[] {
  return [
    {
      what: mode === 'update' ? 'each case can be recorded' : 'nothing got worse',
      verb: mode === 'update' ? 'recorded' : 'checked',
      unit: 'case',
      asked: caseCount,
      verified: cases.filter((one) => one.counts.unverified === 0).length,
      shareMin: mode === 'baseline' ? 0 : 1,
      ...(caseCount === 0 &&
        mode === 'check' && { because: 'this shard is empty', next: 'use fewer shards' }),
      ...(counts.unverified > 0 && { because: 'the reference failed or timed out' }),
    },
    {
      what: 'the subject executes the cases',
      verb: 'executed on both sides',
      unit: 'statement',
      asked: totals.statements,
      verified: totals.executedOnBoth,
      because: 'they were skipped, or failed on at least one side',
      // A single case may consist only of statements that must fail, and a suite of queries that only the server can run.
      ...(((isPartial && counts.passed > 0) || cases.some((one) => one.answers)) && {
        isOptional: true,
      }),
    },
  ]
}
