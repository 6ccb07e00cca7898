import { isRepeatable } from '../core/fault-scenarios.js'
import type { CaseId, Plan } from '../core/plan.js'
import type { Workload } from '../core/workload.js'
import { getCaseList } from '../generate/combinations/sequence.js'
import { SMOKE_CHECK_WORKLOAD } from '../report/case-tables.js'
import {
  type Budget,
  type CaseSelection,
  numberSmokeChecks,
  Schedule,
  type ScheduledCase,
} from './schedule.js'
import type { TimeShares } from './time-shares.js'
import {
  CLUSTER_WORKLOADS,
  MAIN_WORKLOADS,
  RACING_WORKLOAD,
  TRACKS,
  type Track,
  WRITE_COUNTING_WORKLOAD,
} from './tracks.js'

export type SmokeCheck = ReturnType<typeof numberSmokeChecks>[number]

interface AgendaOptions extends CaseSelection {
  readonly workloads: readonly Workload[]
  readonly smokeChecks?: readonly Plan[]
  readonly seed: bigint
  readonly budget: Budget
}

/** Workers run ahead of their track by at most this many postponed cases. */
const POSTPONED_MAX = 8

/** This many cases of each workload are generated ahead, so that the small ones can run first. */
const SORTED_ROUNDS: Readonly<Record<Track, number>> = {
  main: 2,
  other: 1,
  cluster: 1,
  walk: 0,
  faults: 0,
}

type MeasureCase = (one: ScheduledCase) => number

const FAULT_WORKLOAD = 'failover'

const SERIES_END = 2 / 5

/** These cases have the most faults for their time. */
const FAULT_OPENING: readonly Track[] = ['walk', 'faults']

/** The workloads that go first in their track, even if others have smaller cases. */
const LEADING_WORKLOADS: readonly string[] = [RACING_WORKLOAD, WRITE_COUNTING_WORKLOAD]

/** The smallest case of each workload goes first, starting with the leading workloads. The other cases follow by size. */
function sortSmallFirst(cases: readonly ScheduledCase[], measure: MeasureCase): ScheduledCase[] {
  const sorted = cases.toSorted((one, other) => measure(one) - measure(other))
  const smallest = sorted.filter(
    (one) => one === sorted.find(({ workload }) => workload === one.workload),
  )
  const led = LEADING_WORKLOADS.flatMap((name) => smallest.filter(({ id }) => id.workload === name))
  return [...new Set([...led, ...smallest, ...sorted])]
}

function limitLargeToFirstCase(workload: Workload): Workload {
  return workload.isLarge ? { ...workload, isShownOnce: true } : workload
}

function repeatFaultCases(workload: Workload): Workload {
  return workload.name === FAULT_WORKLOAD ? { ...workload, isShownOnce: undefined } : workload
}

function forEachTrack<T>(create: (track: Track) => T): Readonly<Record<Track, T>> {
  return Object.fromEntries(TRACKS.map((track) => [track, create(track)])) as Record<Track, T>
}

/** The fields of a case that decide its track. */
interface TrackedCase {
  readonly id: Pick<CaseId, 'workload'>
  readonly isWalk?: true
}

function trackOf(workload: string): Track | 'smoke' {
  if (workload === SMOKE_CHECK_WORKLOAD) return 'smoke'
  if (CLUSTER_WORKLOADS.includes(workload)) return 'cluster'
  return MAIN_WORKLOADS.includes(workload) ? 'main' : 'other'
}

/**
 * Decides which case runs next. With a time limit, a run has a fixed opening: the smoke checks, with `--faults` a walk
 * and a case of `failover`, on a cluster a case with racing writers, the first case of each main workload, the case that counts writes, and the
 * remaining basics. Then the tracks take turns by their shares. Without a time limit, every case runs anyway, so the smoke checks
 * are followed by the workloads in turn.
 */
export class Agenda {
  /** The smoke checks that have not been taken yet. */
  readonly smokeChecks: SmokeCheck[]
  readonly smokeCheckCount: number
  private readonly schedules: Readonly<Record<Track, Schedule>>
  /** The first cases of each track, smallest first. They are generated when the track starts. */
  private readonly first: Partial<Record<Track, ScheduledCase[]>> = {}
  private readonly countWorkloads: (track: Track) => number
  /** The tracks of the cases that follow the smoke checks, whatever the shares say. */
  private readonly opening: Track[]
  private readonly hasFaults: boolean
  /** The tracks that have workloads. */
  private readonly tracks: readonly Track[]
  private readonly postponed = forEachTrack((): ScheduledCase[] => [])

  constructor(
    options: AgendaOptions,
    private readonly shares: TimeShares | undefined,
  ) {
    const { smokeChecks = [], seed, budget, shard, finished, context } = options
    const byTime = budget.cases === undefined ? shares : undefined
    const hasSeries = byTime && context?.faults?.some(isRepeatable)
    const workloads = options.workloads
      .map((one) => (byTime?.isShort ? limitLargeToFirstCase(one) : one))
      .map((one) => (hasSeries ? repeatFaultCases(one) : one))
    this.hasFaults = context?.faults !== undefined
    const isIn = (track: Track) => (one: Workload) =>
      track === 'walk'
        ? !!shares && !!context && getCaseList(one, context).drawLonger !== undefined
        : this.findSchedule({ id: { workload: one.name } }) === track
    const schedule = (track: Track) =>
      new Schedule(workloads, seed, budget.cases, {
        shard,
        finished,
        context,
        includes: isIn(track),
        isWalk: shares && track === 'walk',
      })
    this.smokeChecks = numberSmokeChecks(smokeChecks, seed, options)
    this.smokeCheckCount = this.smokeChecks.length
    this.schedules = forEachTrack(schedule)
    this.countWorkloads = (track) => workloads.filter(isIn(track)).length
    this.tracks = TRACKS.filter((one) => this.countWorkloads(one) > 0)
    const usual = [RACING_WORKLOAD, ...MAIN_WORKLOADS, WRITE_COUNTING_WORKLOAD]
      .filter((name) => shares && workloads.some((one) => one.name === name))
      .map((workload) => this.findSchedule({ id: { workload } }))
    const faulty = FAULT_OPENING.filter((track) => this.hasFaults && this.tracks.includes(track))
    this.opening = [...faulty, ...usual]
  }

  /** Whether smoke checks, or the first case of one of the most important workloads, go before everything else. */
  get isOpening(): boolean {
    return this.isSmokeDue || this.opening.length > 0
  }

  get waitingBasics(): readonly ScheduledCase[] {
    return [
      ...Object.values(this.postponed)
        .flat()
        .filter(({ isBasic }) => isBasic),
      ...Object.values(this.schedules).flatMap(({ waitingBasics }) => waitingBasics),
    ]
  }

  get isSmokeDue(): boolean {
    return this.smokeChecks.length > 0 && this.shares?.hasSmokeTime !== false
  }

  /** Takes the next case or smoke check; undefined if none is left. */
  take(measure: MeasureCase): ScheduledCase | SmokeCheck | undefined {
    if (this.isSmokeDue) return this.smokeChecks.shift()
    const basics = this.waitingBasics.map((one) => this.findSchedule(one))
    // The basics would otherwise fill a run with faults, which cannot stretch.
    const isWalkDue =
      this.hasFaults &&
      this.opening.length === 0 &&
      this.shares?.isWalkBehind &&
      this.tracks.includes('walk')
    const opening = [
      ...this.opening.splice(0, 1),
      ...(isWalkDue ? (['walk'] as const) : []),
      ...basics,
    ]
    for (const track of [...opening, ...this.rankTracks()]) {
      const next =
        (track === 'other' && opening.length === 0 ? this.smokeChecks.shift() : undefined) ??
        this.postponed[track].shift() ??
        this.takeFrom(track, measure)
      if (next) return next
    }
    return this.smokeChecks.shift()
  }

  private rankTracks(): readonly Track[] {
    if (!this.shares) return ['other']
    const hasSmoke = this.smokeChecks.length > 0
    const tracks = TRACKS.filter(
      (one) => this.tracks.includes(one) || (hasSmoke && one === 'other'),
    )
    const ranked = this.shares.rank(tracks)
    // A workload's first case is worth more than another case of a cluster workload.
    const isClusterLast = this.hasUntried('other') && !this.hasUntried('cluster')
    return isClusterLast ? [...ranked.filter((one) => one !== 'cluster'), 'cluster'] : ranked
  }

  private get isWalkOverdue(): boolean {
    return this.tracks.includes('walk') && this.shares?.isWalkOverdue === true
  }

  /** Whether basics are left, or the walk has not had its share because they took so long. */
  get isUnfinished(): boolean {
    return this.waitingBasics.length > 0 || this.isWalkOverdue
  }

  /** Whether a series must end, so that the basics and the walk still fit into the run. */
  endsSeries(elapsedMs: number): boolean {
    return (
      elapsedMs >= (this.shares?.durationMs ?? Infinity) * SERIES_END &&
      this.waitingBasics.length > 0
    )
  }

  findTrack({ id, isWalk }: TrackedCase): Track | 'smoke' {
    if (this.hasFaults && id.workload === FAULT_WORKLOAD) return 'faults'
    return isWalk ? 'walk' : trackOf(id.workload)
  }

  private readonly hasUntried = (track: Track): boolean =>
    (this.first[track]?.length ?? this.countWorkloads(track)) > 0 ||
    this.postponed[track].some((one) => one.id.index === 0)

  /** Takes another case from the track of `first`, for a worker that is idle. */
  takeAlong(first: TrackedCase, measure: MeasureCase): ScheduledCase | undefined {
    const track = this.findSchedule(first)
    // Among the first cases, a large one must not overtake a small one that has to run alone.
    const postponedMax = this.first[track]?.length ? 1 : POSTPONED_MAX
    const hasBasics = this.schedules[track].waitingBasics.length > 0
    if (this.isOpening || (!hasBasics && this.postponed[track].length >= postponedMax))
      return undefined
    // Nor may another case overtake the last basics.
    if (this.waitingBasics.length > 0 && !hasBasics) return undefined
    // A short run has time for a few walks, and those that may share the server would displace the other kinds.
    if (track === 'walk' && this.shares?.isShort) return undefined
    return this.takeFrom(track, measure)
  }

  private takeFrom(track: Track, measure: MeasureCase): ScheduledCase | undefined {
    // The basics are in order of value.
    const isSorted = this.shares && this.schedules[track].waitingBasics.length === 0
    const count = isSorted ? this.countWorkloads(track) * SORTED_ROUNDS[track] : 0
    this.first[track] ??= sortSmallFirst(this.schedules[track].take(count), measure)
    return this.first[track].shift() ?? this.schedules[track].take(1)[0]
  }

  /** Returns a case from `takeAlong`, which then runs in one of the next turns of its track. */
  postpone(one: ScheduledCase): void {
    this.postponed[this.findSchedule(one)].push(one)
  }

  private findSchedule(one: TrackedCase): Track {
    const track = this.findTrack(one)
    return this.shares && track !== 'smoke' ? track : 'other'
  }
}
