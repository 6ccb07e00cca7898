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
import {
  CLUSTER_WORKLOADS,
  MAIN_WORKLOADS,
  RACING_WORKLOAD,
  type TimeShares,
  type Track,
  WRITE_COUNTING_WORKLOAD,
} from './time-shares.js'

export type SmokeCheck = ReturnType<typeof numberSmokeChecks>[number]

type WorkloadTrack = Exclude<Track, 'smoke'>

interface AgendaOptions extends CaseSelection {
  readonly workloads: readonly Workload[]
  readonly smokeChecks?: readonly Plan[]
  readonly seed: bigint
  readonly budget: Budget
  /** Set if the run may outlast its duration. */
  readonly allowOvertime?: () => void
}

/** Workers run ahead of their track by at most this many postponed cases. */
const POSTPONED_MAX = 8

/** This many cases of each workload are generated ahead, so that the small ones can run first. */
const SORTED_ROUNDS: Readonly<Record<WorkloadTrack, number>> = {
  main: 2,
  other: 1,
  cluster: 1,
  walk: 0,
  faults: 0,
}

type MeasureCase = (one: ScheduledCase) => number

const FAULT_WORKLOAD = 'failover'

/** These cases have the most faults for their time. */
const FAULT_OPENING: readonly WorkloadTrack[] = ['faults', 'walk']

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

/** The fields of a case that decide its track. */
interface TrackedCase {
  readonly id: Pick<CaseId, 'workload'>
  readonly isWalk?: true
}

function trackOf(workload: string): Track {
  if (workload === SMOKE_CHECK_WORKLOAD) return 'smoke'
  if (CLUSTER_WORKLOADS.includes(workload)) return 'cluster'
  return MAIN_WORKLOADS.includes(workload) ? 'main' : 'other'
}

/**
 * Decides which case runs next. With a time limit, the smoke checks run first, then with `--faults` a case of `failover` and a walk,
 * then on a cluster a case with racing writers, then the first case of each main workload, then the case that counts writes,
 * then the remaining basics, and then the tracks take turns by their share of the time. The walk gets the last quarter, as far as it has not had it. Without a time limit, every case runs anyway,
 * so the order is fixed: smoke checks, then the workloads in turn.
 */
export class Agenda {
  /** The smoke checks that have not been taken yet. */
  readonly smokeChecks: SmokeCheck[]
  readonly smokeCheckCount: number
  private readonly schedules: Readonly<Record<WorkloadTrack, Schedule>>
  /** The first cases of each track, smallest first. They are generated when the track starts. */
  private readonly first: Partial<Record<WorkloadTrack, ScheduledCase[]>> = {}
  private readonly countWorkloads: (track: WorkloadTrack) => number
  /** The tracks of the cases that follow the smoke checks, whatever the shares say. */
  private readonly opening: WorkloadTrack[]
  private readonly hasFaults: boolean
  private readonly allowOvertime: (() => void) | undefined
  /** Whether a walk has gone before some of the basics, which may then finish after the duration. */
  hasDelayedBasics = false
  private readonly postponed: Readonly<Record<WorkloadTrack, ScheduledCase[]>> = {
    main: [],
    other: [],
    cluster: [],
    walk: [],
    faults: [],
  }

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
    this.allowOvertime = options.allowOvertime
    const isIn = (track: WorkloadTrack) => (one: Workload) =>
      track === 'walk'
        ? !!shares && !!context && getCaseList(one, context).drawLonger !== undefined
        : this.findSchedule({ id: { workload: one.name } }) === track
    const schedule = (track: WorkloadTrack) =>
      new Schedule(workloads, seed, budget.cases, {
        shard,
        finished,
        context,
        includes: isIn(track),
        isWalk: shares && track === 'walk',
      })
    this.smokeChecks = numberSmokeChecks(smokeChecks, seed, options)
    this.smokeCheckCount = this.smokeChecks.length
    this.schedules = {
      main: schedule('main'),
      other: schedule('other'),
      cluster: schedule('cluster'),
      walk: schedule('walk'),
      faults: schedule('faults'),
    }
    this.countWorkloads = (track) => workloads.filter(isIn(track)).length
    const usual = [RACING_WORKLOAD, ...MAIN_WORKLOADS, WRITE_COUNTING_WORKLOAD]
      .filter((name) => shares && workloads.some((one) => one.name === name))
      .map((workload) => this.findSchedule({ id: { workload } }))
    const faulty = FAULT_OPENING.filter((track) => this.hasFaults && this.countWorkloads(track) > 0)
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
    const ranked = this.shares?.rankTracks(this.hasUntried) ?? (['other'] as const)
    const overdue = this.isWalkOverdue ? (['walk'] as const) : []
    for (const track of [...this.opening.splice(0, 1), ...overdue, ...basics, ...ranked]) {
      const next =
        track === 'smoke'
          ? this.smokeChecks.shift()
          : (this.postponed[track].shift() ?? this.takeFrom(track, measure))
      if (!next) continue
      if (overdue.length > 0 && track === 'walk' && basics.length > 0) {
        this.hasDelayedBasics = true
        this.allowOvertime?.()
      }
      return next
    }
    return undefined
  }

  /** On a slow server, the walk goes before the last basics, but only if those can finish afterward. */
  private get isWalkOverdue(): boolean {
    const mayDelayBasics = this.allowOvertime !== undefined && !this.hasFaults
    return !!this.shares?.isWalkOverdue && (mayDelayBasics || this.waitingBasics.length === 0)
  }

  /** Whether a series must end early, so that the basics still fit into the run. */
  endsSeries(elapsedMs: number): boolean {
    return this.shares?.areBasicsDue(elapsedMs) === true && this.waitingBasics.length > 0
  }

  findTrack({ id, isWalk }: TrackedCase): Track {
    if (this.hasFaults && id.workload === FAULT_WORKLOAD) return 'faults'
    return isWalk ? 'walk' : trackOf(id.workload)
  }

  private readonly hasUntried = (track: WorkloadTrack): boolean =>
    (this.first[track]?.length ?? this.countWorkloads(track)) > 0 ||
    this.postponed[track].some((one) => one.id.index === 0)

  /** Takes another case from the track of `first`, for a worker that is idle. */
  takeAlong(first: TrackedCase, measure: MeasureCase): ScheduledCase | undefined {
    const track = this.findSchedule(first)
    // Among the first cases, a large one must not overtake a small one that has to run alone.
    const postponedMax = this.first[track]?.length ? 1 : POSTPONED_MAX
    if (this.isOpening || this.postponed[track].length >= postponedMax) return undefined
    // Nor may another case overtake the last basics.
    if (this.waitingBasics.length > 0 && this.schedules[track].waitingBasics.length === 0)
      return undefined
    // A short run has time for a few walks, and those that may share the server would displace the other kinds.
    if (track === 'walk' && this.shares?.isShort) return undefined
    return this.takeFrom(track, measure)
  }

  private takeFrom(track: WorkloadTrack, measure: MeasureCase): ScheduledCase | undefined {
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

  private findSchedule(one: TrackedCase): WorkloadTrack {
    const track = this.findTrack(one)
    return this.shares && track !== 'smoke' ? track : 'other'
  }
}
