import type { CaseId, Plan } from '../core/plan.js'
import type { Workload } from '../core/workload.js'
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
}

/** One of several processes that share the cases of a campaign: the third of eight is `{ part: 3, of: 8 }`. */
export interface Shard {
  readonly part: number
  readonly of: number
}

/** Which cases of a campaign this process runs. */
export interface CaseSelection {
  readonly shard?: Shard
  /** The `buildCaseKey` of each case that finished before the run was resumed. */
  readonly finished?: ReadonlySet<string>
  /** Restricts the schedule to some workloads without changing which of their cases run. */
  readonly includes?: (workload: Workload) => boolean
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

/**
 * Selects the next case, from each workload in turn. A case depends only on the seed, the workload and its index, not
 * on when, by which worker or in which shard it is run.
 */
export class Schedule {
  private position = 0
  private readonly again: readonly Workload[]

  constructor(
    private readonly workloads: readonly Workload[],
    private readonly seed: bigint,
    private readonly casesMax = Number.POSITIVE_INFINITY,
    private readonly share: CaseSelection = {},
  ) {
    const repeated = workloads.filter(({ isShownOnce }) => !isShownOnce)
    this.again = repeated.length > 0 ? repeated : workloads
  }

  /** Takes up to `most` cases. Returns fewer once the campaign's case limit is reached. */
  take(most: number): readonly ScheduledCase[] {
    const taken: ScheduledCase[] = []
    const { includes = () => true } = this.share
    while (taken.length < most && this.position < this.casesMax) {
      if (this.isRoundDone && !this.again.some(includes)) break
      const next = this.at(this.position)
      if (!next) break
      this.position += 1
      if (!includes(next.workload)) continue
      if (isSelectedCase(this.share, next.id, this.workloads.indexOf(next.workload)))
        taken.push(next)
    }
    return taken
  }

  private at(position: number): ScheduledCase | undefined {
    const { workloads, again, seed } = this
    const isLater = position >= workloads.length
    const [round, place] = isLater ? [again, position - workloads.length] : [workloads, position]
    const workload = round[place % round.length]
    if (!workload) return undefined
    const index = Math.floor(place / round.length) + (isLater ? 1 : 0)
    return { workload, id: { workload: workload.name, seed: seed.toString(), index } }
  }

  private get isRoundDone(): boolean {
    return this.position >= this.workloads.length
  }
}
