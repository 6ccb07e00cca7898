import type { Plan } from '../../core/plan.js'
import type { Capability } from '../../core/profile.js'
import type { Statement } from '../../core/statement.js'
import type { Workload, WorkloadContext } from '../../core/workload.js'
import { changesSchema, mayChangeRows } from '../../sql/statement-classes.js'
import { controlsTransaction, statementKind } from '../../sql/statement-kind.js'

type Axis = 'route' | 'delivery' | 'text' | 'company' | 'sequence'

/**
 * How much a variation changes. Each depth includes the earlier ones.
 *
 * - `sending`: only what goes over the wire. Oracles read the same SQL as before.
 * - `sql`: also the SQL, but not what it does.
 * - `effect`: also the names, rows and errors that a case produces.
 */
export const DEPTHS = ['sending', 'sql', 'effect'] as const
export type Depth = (typeof DEPTHS)[number]

export type VariedWorkload = Pick<Workload, 'requires' | 'isVerbatim' | 'isCustom' | 'makesLakes'>

/** What a variation knows about the plan of its statement. */
export interface Surroundings {
  readonly supports: WorkloadContext['supports']
  /** The lowercase names of the tables and columns that the plan creates. */
  readonly names: ReadonlySet<string>
  /** The columns that have the type INTEGER throughout the plan. */
  readonly integerColumns: ReadonlySet<string>
}

export interface Variation {
  /** As case files store it. */
  readonly name: string
  /** Completes `only ...` in a finding. */
  readonly phrase: string
  /** Default: `sending`. */
  readonly depth?: Depth
  readonly needs?: Capability
  /** Its share of the random draws in its group. Default: 1. */
  readonly weight?: number
  /** Statements are usually sent this way, so only an experiment calls `remove`. */
  readonly isUsual?: true
  /** Returns undefined if the variation does not suit the statement. */
  readonly apply?: (one: Statement, around: Surroundings) => Statement | undefined
  /** Instead of `apply`, for a variation that has to change all statements or none. */
  readonly applyToPlan?: (plan: Plan) => Plan
  /** Returns the statement without this variation. */
  readonly remove?: (one: Statement) => Statement
}

/** A statement gets at most one value of a group. */
export interface VariationGroup {
  readonly axis: Axis
  /** How often a random draw takes one of the values, if any suits the statement. */
  readonly percent: number
  readonly values: readonly Variation[]
}

type StatementClass = 'query' | 'write' | 'schema change' | 'transaction' | 'session'

export function classifyStatement(sql: string): StatementClass | undefined {
  const kind = statementKind(sql)
  if (kind === 'SELECT') return 'query'
  if (mayChangeRows(kind)) return 'write'
  if (changesSchema(kind) || kind === 'COMMENT') return 'schema change'
  if (controlsTransaction(kind)) return 'transaction'
  return /^(?:ATTACH|DETACH|USE|SET|RESET)$/.test(kind) ? 'session' : undefined
}

export function markStatement(one: Statement, name: string): Statement {
  return { ...one, varied: { ...one.varied, names: [...listMarks(one), name] } }
}

export function unmarkStatement({ varied, ...one }: Statement, name: string): Statement {
  const names = varied?.names.filter((other) => other !== name) ?? []
  return names.length > 0 ? { ...one, varied: { ...varied, names } } : one
}

export function listMarks({ varied }: Statement): readonly string[] {
  return varied?.names ?? []
}

export function isVariedBasic(one: Statement | undefined): boolean {
  return one?.varied !== undefined && one.combination?.isBasic === true
}
