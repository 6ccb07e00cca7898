import type { StepRecord } from '../core/history.js'
import type { Limits } from '../core/target.js'

/** A sample or a random condition may return more rows than it did on the reference. */
const ROWS_FACTOR = 10
const ROWS_MARGIN = 1_000

interface LimitSources extends Pick<Limits, 'awaitResponse'> {
  readonly limits: Limits
  readonly expected?: readonly StepRecord[]
}

/** Adds the limits of one step. A step after `current` is a writer that is sent early, and is meant to wait. */
export function limitStep<T extends LimitSources>(execution: T, step: number, current: number): T {
  const { limits, expected, awaitResponse } = execution
  const outcome = expected?.[step]?.outcomes.at(-1)
  const rowsMax =
    outcome?.kind === 'rows' ? ROWS_FACTOR * outcome.rows.length + ROWS_MARGIN : undefined
  return {
    ...execution,
    limits: { ...limits, rowsMax, ...(step === current && { awaitResponse }) },
  }
}
