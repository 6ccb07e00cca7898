import type { Cell, Column } from './outcome.js'

/** The key of a mismatch's location. It is a symbol because the event log must not store whole cells. */
export const LOCATION = Symbol('location')

/** Tells apart the mismatches of one step. */
export interface MismatchLocation {
  /** The index of the statement within the step's text. */
  readonly answer?: number
  /** The table that an oracle's query found damaged, as the SQL names it. */
  readonly table?: string
  readonly cell?: DifferingCell
  /** A row of the result or of the table's final state that only one side has. */
  readonly row?: readonly Cell[]
  /** The number of steps after which a differing state was read, unless it is the final one. */
  readonly point?: number
  /** Set for one of several differences in a final state. `owner` is the number of its combination. */
  readonly part?: { readonly owner: number | undefined }
}

/** One cell of both results, in canonical text. */
export interface DifferingCell {
  readonly column: Column
  readonly reference: Cell
  readonly subject: Cell
}
