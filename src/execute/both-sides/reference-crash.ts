import type { History } from '../../core/history.js'
import { isSuccess, type Outcome } from '../../core/outcome.js'
import type { Plan } from '../../core/plan.js'
import { IN_PROCESS, type TargetFacts } from '../../core/target.js'
import { NOT_RUN, withhold } from '../replies.js'

export const REFERENCE_CRASHED = 'the case crashes the reference'
export const WITHHELD_REASON = `${REFERENCE_CRASHED} (--reference-crashes send allows it)`

/** Whether a history comes from standalone DuckDB or a DuckLake client, whose bugs are upstream of any server. */
export function isStandalone({ target }: Pick<History, 'target'>): boolean {
  return target.address === IN_PROCESS || target.profile === 'ducklake'
}

export function isCrashOrInternalError(outcome: Outcome | undefined): boolean {
  if (outcome?.kind === 'unknown') return outcome.reason === 'crash'
  return outcome?.kind === 'error' && outcome.errorClass === 'internal'
}

/**
 * Whether a standalone DuckDB died or invalidated its database. An internal error counts unless a
 * later result proves that the database survived it.
 */
export function hasCrashed(history: History): boolean {
  if (!isStandalone(history)) return false
  const { records, checks = [], state } = history
  if (state.some(({ kind }) => kind !== 'unavailable')) return false
  const ofSteps = records.flatMap(({ outcomes }) => outcomes)
  return [ofSteps, checks.map(({ outcome }) => outcome)].some((outcomes) =>
    outcomes.slice(outcomes.findLastIndex(isSuccess) + 1).some(isCrashOrInternalError),
  )
}

/** Builds the history of a plan that was not sent, so that its statements count as not executed. */
export function buildWithheldHistory(
  { steps }: Plan,
  target: TargetFacts,
  message = WITHHELD_REASON,
): History {
  const records = steps.map(({ kind, session }, stepIndex) => ({
    stepIndex,
    session,
    ...NOT_RUN,
    ...(kind === 'statement' && withhold(message)),
  }))
  return { target, records, state: [] }
}
