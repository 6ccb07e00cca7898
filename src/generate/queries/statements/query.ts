import type { Comparison } from '../../../core/statement.js'
import type { Dice } from '../../dice.js'
import type { Draft } from '../draft.js'
/** A complete query. Without `compare`, the judge infers which parts of the result are deterministic. */
export interface Query {
  readonly sql: string
  readonly compare: Comparison | undefined
}

/** Returns undefined if no table suits this kind of query. */
export type QueryKind = (draft: Draft) => Query | undefined

export function buildQuery(sql: string, compare?: Comparison): Query {
  return { sql, compare }
}

/** Omits the comparison half of the time, to exercise the judge's own inference. */
export function maybeOmitComparison(dice: Dice, compare: Comparison): Comparison | undefined {
  return dice.chance(1, 2) ? compare : undefined
}
