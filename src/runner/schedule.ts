import type { CaseId, Plan } from '../core/plan.js'
import type { Workload, WorkloadContext } from '../core/workload.js'
import { takeInTurn } from '../generate/combinations/case-list.js'
import { getCaseList, isWalkTurn } from '../generate/combinations/sequence.js'
import { SMOKE_CHECK_WORKLOAD } from '../report/case-tables.js'

/** The limits of a campaign. It ends at the first one that is reached; `cases` or `durationMs` must be set. */
export interface Budget {
  readonly cases?: number
  readonly durationMs?: number
  readonly maxFindings?: number
}

export interface ScheduledCase {
  readonly workload: Workload
  readonly id: CaseId
  readonly isBasic?: true
  readonly isWalk?: true
}

/** One of several processes that share the cases of a campaign: the third of eight is `{ part: 3, of: 8 }`. */
export interface Shard {
  readonly part: number
  readonly of: number
}

/** Which cases of a campaign this process runs. */
export interface CaseSelection {
  readonly shard?: Shard
  /** Decides how many cases of basics each workload has. Without it, none has any. */
  readonly context?: WorkloadContext
  /** The `buildCaseKey` of each case that finished before the run was resumed. */
  readonly finished?: ReadonlySet<string>
  /** Restricts the schedule to some workloads without changing which of their cases run. */
  readonly includes?: (workload: Workload) => boolean
  /** Restricts it in the same way to the walks, or to the other cases. */
  readonly isWalk?: boolean
}

export function buildCaseKey({ workload, index }: Pick<CaseId, 'workload' | 'index'>): string {
  return `${workload} ${index}`
}

/**
 * `place` is the workload's index. The offset rotates the workloads across shards, so that no shard
 * gets only slow ones.
 */
function isSelectedCase(
  { shard: { part, of } = { part: 1, of: 1 }, finished }: CaseSelection,
  id: Pick<CaseId, 'workload' | 'index'>,
  place = 0,
): boolean {
  return (id.index + place + 1 - part) % of === 0 && !finished?.has(buildCaseKey(id))
}

/** Numbers the smoke checks as cases, and returns those that this process runs. */
export function numberSmokeChecks(
  smokeChecks: readonly Plan[],
  seed: bigint,
  share: CaseSelection,
) {
  return smokeChecks
    .map((plan, index) => ({
      id: { workload: SMOKE_CHECK_WORKLOAD, seed: seed.toString(), index },
      plan,
    }))
    .filter(({ id }) => isSelectedCase(share, id))
}

function countBasicCases(workload: Workload, context: WorkloadContext | undefined): number {
  return context ? getCaseList(workload, context).basics.length : 0
}

/** Counts the cases with which a run starts: the basics, and one case of each workload that has none. */
export function countOpeningCases(
  workloads: readonly Workload[],
  context: WorkloadContext | undefined,
): number {
  return workloads.reduce((sum, one) => sum + Math.max(1, countBasicCases(one, context)), 0)
}

/** The search for a walk ends after this many cases, because all walks may belong to other shards. */
const WALK_GAP_MAX = 5_000

/**
 * Selects the next case, from each workload in turn. After the first round, the remaining basics go first. A case depends only on the seed, the workload and its index, not
 * on when, by which worker or in which shard it is run.
 */
export class Schedule {
  private position = 0
  private readonly opening: readonly ScheduledCase[]
  private readonly again: readonly Workload[]

  constructor(
    private readonly workloads: readonly Workload[],
    private readonly seed: bigint,
    private readonly casesMax = Number.POSITIVE_INFINITY,
    private readonly share: CaseSelection = {},
  ) {
    const repeated = workloads.filter(({ isShownOnce }) => !isShownOnce)
    this.again = repeated.length > 0 ? repeated : workloads
    this.opening = takeInTurn(
      workloads.map((one) =>
        Array.from({ length: countOpeningCases([one], share.context) }, (_, index) =>
          this.buildCase(one, index),
        ),
      ),
    )
  }

  /** The basics of this process that have not been taken, including those beyond the case limit. */
  get waitingBasics(): readonly ScheduledCase[] {
    return this.opening.slice(this.position).filter((one) => one.isBasic && this.isSelected(one))
  }

  /** Takes up to `most` cases. Returns fewer once the campaign's case limit is reached. */
  take(most: number): readonly ScheduledCase[] {
    const taken: ScheduledCase[] = []
    const { includes = () => true } = this.share
    const end = Math.min(this.casesMax, this.share.isWalk ? this.position + WALK_GAP_MAX : Infinity)
    while (taken.length < most && this.position < end) {
      if (this.isRoundDone && !this.again.some(includes)) break
      const next = this.at(this.position)
      if (!next) break
      this.position += 1
      if (this.isSelected(next)) taken.push(next)
    }
    return taken
  }

  private isSelected({ workload, id, isWalk }: ScheduledCase): boolean {
    return (
      this.share.isWalk !== !isWalk &&
      this.share.includes?.(workload) !== false &&
      isSelectedCase(this.share, id, this.workloads.indexOf(workload))
    )
  }

  private at(position: number): ScheduledCase | undefined {
    const { opening, again } = this
    const place = position - opening.length
    if (place < 0) return opening[position]
    const workload = again[place % again.length]
    if (!workload) return undefined
    const first = countOpeningCases([workload], this.share.context)
    return this.buildCase(workload, first + Math.floor(place / again.length))
  }

  private buildCase(workload: Workload, index: number): ScheduledCase {
    const id = { workload: workload.name, seed: this.seed.toString(), index }
    const { context } = this.share
    return {
      workload,
      id,
      ...(index < countBasicCases(workload, context) && { isBasic: true }),
      ...(context && isWalkTurn(workload, context, index) && { isWalk: true }),
    }
  }

  private get isRoundDone(): boolean {
    return this.position >= this.opening.length
  }
}
