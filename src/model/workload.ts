import type { Arbitrary } from 'fast-check'
import type { Program } from './client.js'
import type { NodeAction } from './node-control.js'
import type { Plan } from './plan.js'
import type { Capability } from './profile.js'
import type { SharedSql } from './shared-sql.js'

export const DUCKLAKE_VERSIONS = ['1.0', '1.1'] as const

export type DuckLakeVersion = (typeof DUCKLAKE_VERSIONS)[number]

/** What a workload may use while it generates: the subject's capabilities, but not which product it is. */
export interface WorkloadContext {
  readonly supports: (capability: Capability) => boolean
  /** The types, functions and syntax that both sides support. Default: those of the bundled DuckDB. */
  readonly sql?: SharedSql
  /** The most steps that a plan should have. */
  readonly maxSteps: number
  /** The number of concurrent clients, and of their commits in total, where the user has set them. */
  readonly clients?: {
    readonly writers: number | undefined
    readonly commits: number | undefined
    readonly sessions?: number
  }
  /** The version that all DuckLake catalogs have, where the user has set it. Otherwise the seed chooses. */
  readonly ducklake?: DuckLakeVersion
  /** What this program may do to the nodes of the subject. */
  readonly nodeActions?: ReadonlySet<NodeAction>
  /** To how many nodes. */
  readonly nodeCount?: number
  /** The names of the faults that the user has asked for; undefined for all. */
  readonly faults?: readonly string[]
  /** How much a guidance file wants a statement, from 0 to 1, so that a workload can draw another one. */
  readonly wanted?: (sql: string) => number
}

/** Removes the column types that one of the sides cannot create or return. */
export function filterSharedTypes<Type extends { readonly name: string }>(
  types: readonly Type[],
  { sql }: Pick<WorkloadContext, 'sql'>,
): readonly Type[] {
  return types.filter(({ name }) => !sql?.missingTypes.has(name))
}

/** A named source of plans. Generation does no I/O. */
export interface Workload {
  readonly name: string
  readonly summary: string
  readonly requires: readonly Capability[]
  /** What its plans leave out where the endpoint lacks a capability: `types that only DuckDB has`. */
  readonly leavesOut?: Readonly<Partial<Record<Capability, string>>>
  readonly features: readonly string[]
  /** The names of the functions that its statements can call, so that a report can name those that were never called. */
  readonly functions?: () => readonly string[]
  readonly programs?: readonly Program[]
  /** Its cases move a lot of data, so a recorded suite stores only a few of them. */
  readonly isLarge?: true
  /** It makes DuckLake catalogs, of the version in the context where there is one. */
  readonly makesLakes?: boolean
  /** Its cases are long, so a run that has others, too, runs only one of them. */
  readonly isShownOnce?: true
  readonly plan: (context: WorkloadContext) => Arbitrary<Plan>
  /** What runs in its place, under the same name, where the user asks for a number of sessions at once. */
  readonly atOnce?: Workload
}
