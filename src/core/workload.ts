import type { Arbitrary } from 'fast-check'
import type { Program } from './client.js'
import type { NodeAction } from './node-control.js'
import type { Plan, Step } from './plan.js'
import type { Capability } from './profile.js'
import type { SharedSql } from './shared-sql.js'

export const DUCKLAKE_VERSIONS = ['1.0', '1.1'] as const

export type DuckLakeVersion = (typeof DUCKLAKE_VERSIONS)[number]

/**
 * The inputs for generating a plan. A workload sees the subject's capabilities, but not which
 * product it is.
 */
export interface WorkloadContext {
  readonly supports: (capability: Capability) => boolean
  /** The types, functions and syntax that both sides support. Default: those of the bundled DuckDB. */
  readonly sql?: SharedSql
  /** The most steps that a plan should have. */
  readonly maxSteps: number
  /** The number of concurrent clients and their total commits, if the user set them. */
  readonly clients?: {
    readonly writers: number | undefined
    readonly commits: number | undefined
    readonly sessions?: number
  }
  /** The user named `large-writes`, and so asked for sizes that can stall an ordinary server. */
  readonly hasExtremeSizes?: boolean
  /** The version for all DuckLake catalogs, if the user set one. Otherwise the seed decides. */
  readonly ducklake?: DuckLakeVersion
  /** The actions that goldeneye may perform on the subject's nodes. */
  readonly nodeActions?: ReadonlySet<NodeAction>
  /** The number of nodes that goldeneye controls. */
  readonly nodeCount?: number
  /** Whether their cluster promises to acknowledge a write only with a majority. */
  readonly hasQuorum?: boolean
  /** Whether goldeneye started these nodes, so that they hold no user data. */
  readonly ownsNodes?: boolean
  /** Whether no other client relies on the subject's database: goldeneye started it, or `--scratch` names it. */
  readonly isDisposable?: boolean
  /** The names of the faults that the user selected. Undefined means all. */
  readonly faults?: readonly string[]
  /**
   * Scores a statement from 0 to 1 according to a guidance file, so that a workload can redraw
   * low-scoring ones.
   */
  readonly wanted?: (sql: string) => number
}

/** Removes the column types that one of the sides cannot create or return. */
export function filterSharedTypes<Type extends { readonly name: string }>(
  types: readonly Type[],
  { sql }: Pick<WorkloadContext, 'sql'>,
): readonly Type[] {
  return types.filter(({ name }) => !sql?.missingTypes.has(name))
}

/** The seed of a run, and the number of a case among those of its workload. */
export interface CaseTurn {
  readonly seed: bigint
  readonly index: number
}

/** The cases of a workload that are computed from its tables, instead of drawn at random. */
export interface CaseList {
  /** The first cases of every run and suite, most valuable first. No seed affects them. */
  readonly basics: readonly Plan[]
  /** The basic combinations that need a capability which the subject lacks. */
  readonly unsupported: readonly { readonly family: string; readonly name: string }[]
  /** Lists the cases with the other combinations, in an order that the seed decides. */
  readonly listRest: (seed: number) => readonly (() => Plan)[]
  /** Builds the cases that every suite has besides the basics. A run gets their combinations from `listRest`. */
  readonly listInventory?: () => readonly Plan[]
  /**
   * Draws a walk: a long case on a few long-lived tables. `number` counts the walks of a run.
   * The groups of `faults` go between its statements, at even distances.
   */
  readonly drawLonger?: (
    seed: number,
    number?: number,
    faults?: readonly (readonly Step[])[],
  ) => Plan
  readonly stored?: StoredCases
}

/** An endless sequence of cases that cross the combinations with the operations of a file or a lake. */
export interface StoredCases {
  /** After the basics, one case in this many comes from here. */
  readonly period: number
  /** Returns undefined if none of the combinations at this position fits together. */
  readonly build: (seed: bigint, position: number) => Plan | undefined
}

/** A named source of plans. Generation never reaches the subject. */
export interface Workload {
  readonly name: string
  readonly summary: string
  readonly requires: readonly Capability[]
  /**
   * Describes what the plans skip if the endpoint lacks a capability, such as `types that only
   * DuckDB has`.
   */
  readonly leavesOut?: Readonly<Partial<Record<Capability, string>>>
  readonly features: readonly string[]
  /** Lists the functions that the workload can call, so that a report can show which were never called. */
  readonly functions?: () => readonly string[]
  readonly programs?: readonly Program[]
  /** Its cases move a lot of data, so a recorded suite stores only a few of them. */
  readonly isLarge?: true
  /** The workload creates DuckLake catalogs, using the context's `ducklake` version if it is set. */
  readonly makesLakes?: boolean
  /** The cases are slow, so a run with several workloads executes only one case of this one. */
  readonly isShownOnce?: true
  /** Its cases are sent as generated, without variations. */
  readonly isVerbatim?: true
  /** @internal The user wrote it, and perhaps an oracle that reads its plans. No variation changes their SQL or nodes. */
  readonly isCustom?: true
  readonly plan: (context: WorkloadContext) => Arbitrary<Plan>
  /** The combinations with which its cases start. */
  readonly list?: (context: WorkloadContext) => CaseList
  /** The workload whose list includes this one's. */
  readonly partOf?: string
  /** For custom workloads: the plans for case #0, which is often the only one in a short run. */
  readonly firstPlan?: (context: WorkloadContext) => Arbitrary<Plan>
  /** Replaces `plan`, for a workload whose cases grow, or take turns among its inputs. */
  readonly planAt?: (context: WorkloadContext, turn: CaseTurn) => Arbitrary<Plan>
  /** How many of the first cases `planAt` makes smaller than usual. A suite skips them. */
  readonly smallCaseCount?: number
  /** Fixed plans that a recorded suite includes along with the sampled ones, unless `--cases` is set. */
  readonly suitePlans?: (context: WorkloadContext) => readonly Plan[]
  /** The variant that runs instead, under the same name, if the user sets a number of concurrent sessions. */
  readonly atOnce?: Workload
}
