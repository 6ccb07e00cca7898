import type { Evidence } from '../../core/history.js'
import type { LossExtent } from '../../core/known.js'
import { findBlamedStatement } from '../../core/liveness-check.js'
import { type Plan, statementAt } from '../../core/plan.js'
import type { Mismatch, Oracle } from '../../core/verdict.js'
import type { Trial } from '../../execute/both-sides/trial.js'

export interface FoundMismatch {
  readonly trial: Trial
  readonly oracle: Oracle
  readonly mismatch: Mismatch
}

/**
 * Moves a mismatch to the step to blame. If the server exits after a response, that is the answered
 * step, not the one that lost its connection.
 */
export function moveToBlamedStep(mismatch: Mismatch, plan: Plan): Mismatch {
  const stepIndex = mismatch.mismatch === 'crash' && findBlamedStatement(plan, mismatch.stepIndex)
  return typeof stepIndex === 'number' ? { ...mismatch, stepIndex } : mismatch
}

export function getCulpritSql({ stepIndex }: { readonly stepIndex?: number }, plan: Plan): string {
  return statementAt(plan, stepIndex)?.sql ?? ''
}

/** Undefined if the mismatch is not a lost connection, or if the state of the server is unknown. */
export function findLossExtent(
  { mismatch, stepIndex = -1 }: Mismatch,
  { subject }: Evidence,
): LossExtent | undefined {
  const last = mismatch === 'crash' ? subject.records[stepIndex]?.outcomes.at(-1) : undefined
  if (last?.kind !== 'unknown' || last.isServerDown === undefined) return undefined
  return last.isServerDown ? 'server' : 'connection'
}
