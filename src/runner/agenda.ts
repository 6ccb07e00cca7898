import type { Plan } from '../core/plan.js'
import type { Workload } from '../core/workload.js'
import { SMOKE_CHECK_WORKLOAD } from '../report/case-tables.js'
import {
  type Budget,
  type CaseSelection,
  numberSmokeChecks,
  Schedule,
  type ScheduledCase,
} from './schedule.js'
import { CLUSTER_WORKLOADS, MAIN_WORKLOADS, type TimeShares, type Track } from './time-shares.js'

type SmokeCheck = ReturnType<typeof numberSmokeChecks>[number]

type WorkloadTrack = Exclude<Track, 'smoke'>

interface AgendaOptions extends CaseSelection {
  readonly workloads: readonly Workload[]
  readonly questions?: readonly Plan[]
  readonly seed: bigint
  readonly budget: Budget
}

/** Workers run ahead of their track by at most this many postponed cases. */
const POSTPONED_MAX = 8

/** This many cases of each workload are generated ahead, so that the small ones can run first. */
const SORTED_ROUNDS: Readonly<Record<WorkloadTrack, number>> = { main: 2, other: 1, cluster: 1 }

/** The fourth main workload has concurrent clients. It is slow and may crash the server, so triage need not wait for it. */
const OPENING_CASES = 3

type MeasureCase = (one: ScheduledCase) => number

/** The opening cases are the smallest ones of different workloads. The other cases follow by size. */
function sortSmallFirst(cases: readonly ScheduledCase[], measure: MeasureCase): ScheduledCase[] {
  const sorted = cases.toSorted((one, other) => measure(one) - measure(other))
  const smallest = sorted.filter(
    (one) => one === sorted.find(({ workload }) => workload === one.workload),
  )
  return [...new Set([...smallest.slice(0, OPENING_CASES), ...sorted])]
}

export function trackOf(workload: string): Track {
  if (workload === SMOKE_CHECK_WORKLOAD) return 'smoke'
  if (CLUSTER_WORKLOADS.includes(workload)) return 'cluster'
  return MAIN_WORKLOADS.includes(workload) ? 'main' : 'other'
}

/**
 * Decides which case runs next. With a time limit, the smoke checks run first, then the smallest of the first cases of each
 * main workload, and then the tracks take turns by their share of the time. Without one, every case runs anyway, so the order is fixed: smoke checks, then the workloads in turn.
 */
export class Agenda {
  /** The smoke checks that have not been taken yet. */
  readonly smokeChecks: SmokeCheck[]
  readonly smokeCheckCount: number
  private readonly schedules: Readonly<Record<WorkloadTrack, Schedule>>
  /** The first cases of each track, smallest first. They are generated when the track starts. */
  private readonly first: Partial<Record<WorkloadTrack, ScheduledCase[]>> = {}
  private readonly countWorkloads: (track: WorkloadTrack) => number
  /** The number of main workloads that still wait for their first case. */
  private openingCount: number
  private readonly postponed: Readonly<Record<WorkloadTrack, ScheduledCase[]>> = {
    main: [],
    other: [],
    cluster: [],
  }

  constructor(
    options: AgendaOptions,
    private readonly shares: TimeShares | undefined,
  ) {
    const { workloads, questions = [], seed, budget, shard, finished } = options
    const isIn =
      (track: WorkloadTrack) =>
      ({ name }: Workload) =>
        this.findSchedule(name) === track
    const schedule = (track: WorkloadTrack) =>
      new Schedule(workloads, seed, budget.cases, { shard, finished, includes: isIn(track) })
    this.smokeChecks = numberSmokeChecks(questions, seed, options)
    this.smokeCheckCount = this.smokeChecks.length
    this.schedules = {
      main: schedule('main'),
      other: schedule('other'),
      cluster: schedule('cluster'),
    }
    this.countWorkloads = (track) => workloads.filter(isIn(track)).length
    this.openingCount = Math.min(this.countWorkloads('main'), OPENING_CASES)
  }

  /** Whether smoke checks, or the first case of a main workload, go before everything else. */
  get isOpening(): boolean {
    return this.isSmokeDue || this.openingCount > 0
  }

  get isSmokeDue(): boolean {
    return this.smokeChecks.length > 0 && this.shares?.hasSmokeTime !== false
  }

  /** Takes the next case or smoke check; undefined if none is left. */
  take(measure: MeasureCase): ScheduledCase | SmokeCheck | undefined {
    if (this.isSmokeDue) return this.smokeChecks.shift()
    const opening: readonly Track[] = this.openingCount > 0 ? ['main'] : []
    this.openingCount -= opening.length
    for (const track of [...opening, ...(this.shares?.rankTracks() ?? (['other'] as const))]) {
      const next =
        track === 'smoke'
          ? this.smokeChecks.shift()
          : (this.postponed[track].shift() ?? this.takeFrom(track, measure))
      if (next) return next
    }
    return undefined
  }

  /** Takes another case from the track of a workload, for a worker that is idle. */
  takeAlong(workload: string, measure: MeasureCase): ScheduledCase | undefined {
    const track = this.findSchedule(workload)
    // Among the first cases, a large one must not overtake a small one that has to run alone.
    const postponedMax = this.first[track]?.length ? 1 : POSTPONED_MAX
    if (this.isOpening || this.postponed[track].length >= postponedMax) return undefined
    return this.takeFrom(track, measure)
  }

  private takeFrom(track: WorkloadTrack, measure: MeasureCase): ScheduledCase | undefined {
    const count = this.shares ? this.countWorkloads(track) * SORTED_ROUNDS[track] : 0
    this.first[track] ??= sortSmallFirst(this.schedules[track].take(count), measure)
    return this.first[track].shift() ?? this.schedules[track].take(1)[0]
  }

  /** Returns a case from `takeAlong`, which then runs in one of the next turns of its track. */
  postpone(one: ScheduledCase): void {
    this.postponed[this.findSchedule(one.id.workload)].push(one)
  }

  private findSchedule(workload: string): WorkloadTrack {
    const track = trackOf(workload)
    return this.shares && track !== 'smoke' ? track : 'other'
  }
}
