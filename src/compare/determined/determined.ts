import type { AllowedRows } from '../../core/allowed-rows.js'
import type { Gap } from '../../core/gap.js'
import type { ColumnRule, Comparison } from '../../core/statement.js'
import type { VaryingRules } from '../varying/invariants.js'

/** The sort keys must match position by position, while rows with equal keys may come in any order. */
export interface Ties {
  /** The column indices of the sort keys. There is at least one. */
  readonly keys: readonly number[]
  /**
   * Whether OFFSET may split the first group of equal keys, and LIMIT the last. Any rows from a
   * split group are correct.
   */
  readonly cut: { readonly first: boolean; readonly last: boolean }
}

/**
 * How much of a result the query determines. `columns` means only names and types, because even the
 * row count may vary.
 */
export interface Determined {
  readonly rows: Comparison['rows'] | 'ties' | 'columns'
  readonly because: string
  readonly ties?: Ties
  readonly columns?: readonly ColumnRule[]
  readonly ignored?: readonly Gap[]
  /**
   * The other rows or values that the result may contain. With them, the nondeterministic parts can
   * be checked too.
   */
  readonly allowed?: AllowedRows
  /** What is still compared in the columns that hold a clock or a random value. */
  readonly varying?: VaryingRules
}
