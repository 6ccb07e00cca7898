import type { Evidence } from '../core/history.js'
import type { Mismatch, Oracle } from '../core/verdict.js'
import type { KnownCase } from './accepted/load.js'
import type { DifferenceKey } from './identity/difference-key.js'

/** A single mismatch of a trial, with the results that show it. */
export interface CaseDifference {
  readonly oracle: Oracle
  readonly mismatch: Mismatch
  readonly evidence: Evidence
  readonly key: DifferenceKey
  /** The known difference that covers this one, if any. */
  readonly known: KnownCase | undefined
  /**
   * Set for a regression, which has failed the job already. Nothing excuses it, and it repeats only
   * regressions of the same group. Its oracle reports only mismatches that still show it.
   */
  readonly regressionGroup?: string
}
