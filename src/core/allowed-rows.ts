import type { Column, Row } from './outcome.js'

/**
 * The other valid results of a query whose result is not unique. They are read from the reference
 * right after the query.
 */
export interface AllowedRows {
  /** The row ranges that LIMIT, OFFSET or DISTINCT ON picks from a larger set of candidates. */
  readonly parts?: readonly AllowedPart[]
  /** The columns that `parts` does not determine, because they differ in every execution. */
  readonly varying?: readonly number[]
  readonly values?: AllowedValues
  /** With a LIMIT or OFFSET: the number of rows before the result's first. */
  readonly offset?: number
  /** Set if the result is a page of a cursor. All pages of one cursor have the same number. */
  readonly cursor?: number
}

/**
 * Result rows `from` (inclusive) to `to` (exclusive) must come from `rows`. Each entry of `rows`
 * may be used once.
 */
export interface AllowedPart {
  readonly from: number
  readonly to: number
  readonly rows: readonly Row[]
  /** With a LIMIT or OFFSET: the number of rows that are sorted before all of `rows`. */
  readonly start?: number
}

/** A copy of the result in which each cell of the columns in `lists` holds a list of its valid values. */
export interface AllowedValues {
  readonly columns: readonly Column[]
  readonly rows: readonly Row[]
  readonly lists: readonly number[]
  /**
   * The subset of `lists` that numbers rows. Rows may swap their numbers, but the result as a whole
   * must have the same ones.
   */
  readonly numbering: readonly number[]
}
