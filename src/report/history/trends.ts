import type { PastRun } from './past-run.js'

/** A finding's status in one run. `unsaid` means that the run could not have found it. */
export type RunStatus = 'seen' | 'flaky' | 'accepted' | 'unseen' | 'unsaid'

/**
 * A finding's status across runs. It is `gone` only after a run with a seed that found it before,
 * since other seeds generate other cases.
 */
type Trend = 'new' | 'flaky' | 'old' | 'accepted' | 'not seen' | 'gone'

/** In display order, most interesting first. */
export const TRENDS: readonly Trend[] = ['new', 'flaky', 'old', 'accepted', 'not seen', 'gone']

export type FindingTrend = ReturnType<typeof computeFindingTrend>

/** Computes each finding's trend. The runs must be on one subject, oldest first. */
export function computeTrends(runs: readonly PastRun[]): readonly FindingTrend[] {
  const latest = new Map(runs.flatMap(({ findings }) => findings.map((one) => [one.id, one])))
  return [...latest.values()]
    .map(({ id, title }) => computeFindingTrend({ id, title }, runs))
    .sort((one, other) => TRENDS.indexOf(one.trend) - TRENDS.indexOf(other.trend))
}

function computeFindingTrend(
  { id, title }: { id: string; title: string },
  runs: readonly PastRun[],
) {
  const all = runs.flatMap(({ findings }) => findings.filter((one) => one.id === id))
  const names = new Set([id, ...all.flatMap(({ alsoAs }) => alsoAs)])
  const foundIn = (run: PastRun) =>
    run.findings.find((one) => [one.id, ...one.alsoAs].some((name) => names.has(name)))
  const cases = runs.flatMap((run) =>
    (foundIn(run)?.seen ?? []).map((one) => ({ ...one, seed: run.seed })),
  )
  const sights = runs.map((run): RunStatus => {
    const finding = foundIn(run)
    if (finding) return finding.isFlaky ? 'flaky' : 'seen'
    if (run.accepted.some((name) => names.has(name))) return 'accepted'
    // A shorter run with the same seed may have ended before any case that reproduces it.
    const own = cases.filter(({ seed }) => seed === run.seed)
    const couldShow =
      own.length > 0
        ? own.some(({ workload, index }) => index < (run.workloads.get(workload) ?? 0))
        : cases.some(({ workload }) => run.workloads.has(workload))
    return run.isWhole && couldShow ? 'unseen' : 'unsaid'
  })
  const observations = runs.flatMap(({ seed }, at) => {
    const sight = sights[at] ?? 'unsaid'
    return sight === 'unsaid' ? [] : [{ seed, sight, isSeen: sight !== 'unseen' }]
  })
  return { id, title, sights, trend: classifyTrend(observations, sights.at(-1) === 'seen') }
}

interface Observation {
  readonly seed: string
  readonly sight: RunStatus
  readonly isSeen: boolean
}

function classifyTrend(observations: readonly Observation[], isInLastRun: boolean): Trend {
  const last = observations.at(-1)
  if (last?.sight === 'accepted') return 'accepted'
  const alike = observations.filter(({ seed }) => seed === last?.seed)
  const begins = alike.filter(({ isSeen }, at) => isSeen && !alike[at - 1]?.isSeen)
  if (observations.some(({ sight }) => sight === 'flaky') || begins.length > 1) return 'flaky'
  if (!last?.isSeen) return begins.length > 0 ? 'gone' : 'not seen'
  const isSeenOnce = observations.filter(({ isSeen }) => isSeen).length === 1
  return isSeenOnce && (observations.length > 1 || isInLastRun) ? 'new' : 'old'
}
