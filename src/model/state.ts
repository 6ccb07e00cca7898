import type { Outcome } from './outcome.js'

/** The canonical state of everything that a plan created, read on one node after all statements have ended. */
export interface StateReport {
  readonly node: string
  readonly kind: 'state'
  /**
   * A digest per object, keyed by `kind:name`. It covers the definition of a catalog entry, or the
   * rows of a table.
   */
  readonly objects: ReadonlyMap<string, string>
}

/** A node whose state could not be read; the reason is one sentence. */
export interface StateUnavailable {
  readonly node: string
  readonly kind: 'unavailable'
  readonly reason: string
  readonly outcome?: Outcome
}
