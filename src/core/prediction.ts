import type { Outcome } from './outcome.js'
import type { Comparison } from './statement.js'

/** Runs a query on the bundled DuckDB. That database has no tables, so the query must be self-contained. */
export type Evaluate = (query: string) => Promise<Outcome>

/**
 * The expected outcomes of one step, computed before an oracle judges, or the reason that there are
 * none. `isWrite` is true if the step changes rows.
 */
export type Prediction =
  | {
      readonly kind: 'predicted'
      readonly stepIndex: number
      readonly isWrite: boolean
      readonly outcomes: readonly Outcome[]
      /** A weaker comparison than the statement allows, if only part of the result was computed. */
      readonly compare?: Comparison
    }
  | {
      readonly kind: 'unpredicted'
      readonly stepIndex: number
      readonly isWrite: boolean
      readonly because: string
    }
