import type { Evidence, History } from '../../model/history.js'
import { type Plan, statementAt } from '../../model/plan.js'
import { mismatchesIn } from '../../model/verdict.js'
import { judged, type Sides } from '../../trial/trial.js'
import { isSame } from '../differences.js'
import type { FoundMismatch } from '../identity/signature.js'

/**
 * The finding without the steps after its mismatch, which had no part in it. So the runs that confirm a mismatch at
 * the beginning of a long case take little time. Returns the original finding where the oracle needs the whole case.
 */
export function upToMismatch(found: FoundMismatch, sides: Sides): FoundMismatch {
  const { trial, oracle, mismatch } = found
  const { evidence } = trial
  const cut = cutAfter(evidence, mismatch.stepIndex)
  if (cut === evidence || evidence.concurrent || evidence.plan.clients) return found
  const oracles = trial.verdicts.map((verdict) => verdict.oracle)
  const short = judged(cut, sides, oracles)
  const same = mismatchesIn(oracle.judge(short.evidence, sides.profile)).find((one) =>
    isSame(one, mismatch),
  )
  return same ? { trial: short, oracle, mismatch: same } : found
}

/** A statement that waits for a lock is sent before the step that it waits for is answered, so it stays. */
function lengthUpTo(plan: Plan, stepIndex: number | undefined): number {
  if (stepIndex === undefined) return plan.steps.length
  let length = stepIndex + 1
  while (statementAt(plan, length)?.waits) length += 1
  return length
}

export function cutAfter(evidence: Evidence, stepIndex: number | undefined): Evidence {
  const { plan, reference, subject } = evidence
  const length = lengthUpTo(plan, stepIndex)
  if (length === plan.steps.length) return evidence
  return {
    ...evidence,
    plan: { ...plan, steps: plan.steps.slice(0, length) },
    reference: upTo(reference, length),
    subject: upTo(subject, length),
  }
}

/** The end state was read after the steps that are gone, so it is gone, too. */
function upTo(history: History, length: number): History {
  return {
    ...history,
    records: history.records.slice(0, length),
    checks: history.checks?.filter(({ check }) => check.after < length),
    state: [],
  }
}
