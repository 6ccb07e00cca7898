import type { Evidence, History } from '../../core/history.js'
import { type Plan, statementAt } from '../../core/plan.js'
import { mismatchesIn } from '../../core/verdict.js'
import { judgeWithOracles } from '../../execute/both-sides/trial.js'
import type { Sides } from '../../execute/both-sides/trial-settings.js'
import type { FoundMismatch } from '../key/culprit.js'

/**
 * Drops the steps after a mismatch, so that confirming an early mismatch in a long case is fast.
 * Returns the original if the oracle needs the whole case.
 */
export function truncateAtMismatch(found: FoundMismatch, sides: Sides): FoundMismatch {
  const { trial, oracle, mismatch } = found
  const { evidence } = trial
  const cut = truncateEvidenceAfterStep(evidence, mismatch.stepIndex)
  if (cut === evidence || evidence.concurrent || evidence.plan.clients) return found
  const oracles = trial.verdicts.map((verdict) => verdict.oracle)
  const short = judgeWithOracles(cut, sides, oracles)
  const same = mismatchesIn(oracle.judge(short.evidence, sides.profile)).find(
    (one) =>
      one.mismatch === mismatch.mismatch &&
      one.stepIndex === mismatch.stepIndex &&
      one.summary === mismatch.summary &&
      one.facts?.name === mismatch.facts?.name,
  )
  return same ? { trial: short, oracle, mismatch: same } : found
}

/**
 * Keeps directly following statements that wait for a lock, because they are sent before the
 * preceding step is answered.
 */
function countStepsUpToMismatch(plan: Plan, stepIndex: number | undefined): number {
  if (stepIndex === undefined) return plan.steps.length
  let length = stepIndex + 1
  while (statementAt(plan, length)?.waits) length += 1
  return length
}

export function truncateEvidenceAfterStep(
  evidence: Evidence,
  stepIndex: number | undefined,
): Evidence {
  const { plan, reference, subject } = evidence
  const length = countStepsUpToMismatch(plan, stepIndex)
  if (length === plan.steps.length) return evidence
  return {
    ...evidence,
    plan: { ...plan, steps: plan.steps.slice(0, length) },
    reference: truncateHistory(reference, length),
    subject: truncateHistory(subject, length),
  }
}

/** Truncates a history. Drops the end state, which was read after the removed steps. */
function truncateHistory(history: History, length: number): History {
  return {
    ...history,
    records: history.records.slice(0, length),
    checks: history.checks?.filter(({ check }) => check.after < length),
    state: [],
  }
}
