import type { Case } from '../../core/case.js'
import { hasFaultSteps } from '../../core/fault-step.js'
import { statementAt } from '../../core/plan.js'
import { findFirstMismatch } from '../../execute/both-sides/trial.js'
import type { BothSides } from '../../runner/lifecycle/both-sides.js'
import type { FoundMismatch } from '../../triage/key/culprit.js'

/** Each prefix is this many times longer than the one before, so all of them add a ninth to a whole run. */
const GROWTH = 10

const PREFIX_STEPS_MIN = 100

/**
 * Looks for a wrong result in growing prefixes of a long file, so that the steps after it never run.
 * The case of a finding runs as a whole, because its mismatch need not be the first.
 */
export async function findEarlyMismatch(
  { header, plan }: Case,
  { tryCase, investigation }: Pick<BothSides, 'tryCase' | 'investigation'>,
): Promise<FoundMismatch | undefined> {
  if (header.finding !== undefined || hasFaultSteps(plan)) return undefined
  for (const length of listPrefixLengths(plan.steps.length)) {
    // A statement that waits for a lock is sent before the preceding one.
    if (statementAt(plan, length)?.waits || investigation.signal.aborted) continue
    const steps = plan.steps.slice(0, length)
    const trial = await tryCase({ header: {}, plan: { ...plan, steps } })
    const shown = findFirstMismatch(trial)
    if (shown?.mismatch.stepIndex !== undefined) return { trial, ...shown }
  }
  return undefined
}

function listPrefixLengths(length: number): readonly number[] {
  const shorter = Math.floor(length / GROWTH)
  return shorter < PREFIX_STEPS_MIN ? [] : [...listPrefixLengths(shorter), shorter]
}
