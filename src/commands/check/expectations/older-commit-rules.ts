import { endsInConflict } from '../../../compare/late-conflicts.js'
import { AS_ANSWERED } from '../../../compare/state-assertions.js'
import { findTransactionSteps } from '../../../core/history.js'
import { isFatal, parseStepIndex } from './check-result.js'
import { type Change, isRegression } from './compare.js'
import type { Expectations } from './expectation.js'
import type { CheckedRun } from './run-checks.js'

/** Accepts the failures that a recording shows to have been excused by an earlier release of format 4. */
export function createCommitMask(
  changes: readonly Change[],
  expectations: Expectations,
  { trial: { evidence } }: CheckedRun,
): (change: Change) => boolean {
  const { plan, subject } = evidence
  const isRecorded = (at: number, name: string) => expectations.has(`step ${at + 1} ${name}`)
  // They accepted a write whose outcome was always unknown.
  const unknown = subject.records.flatMap(({ stepIndex: at, isAlwaysUnknown }) =>
    isAlwaysUnknown && isRecorded(at, 'commit-response') && !isRecorded(at, 'other:commit-outcome')
      ? at
      : [],
  )
  // They let a transaction lose to a write in another schema, and then ran the reference without it.
  const loser = subject.records
    .map(({ stepIndex }) => stepIndex)
    .filter((at) => isRecorded(at, 'commit-response') && !isRecorded(at, 'succeeds'))
    .filter((at) => changes.some((one) => parseStepIndex(one) === at && one.name === 'succeeds'))
    .map((at) => findTransactionSteps(subject, at).flatMap((one) => subject.records[one] ?? []))
    .find((steps) => steps.length > 0 && endsInConflict(plan, steps))
  const lostFrom = subject.target.conflicts === 'commit' ? loser?.[0]?.stepIndex : undefined
  // They did not notice a failed write that took effect. If its error or its table has changed, it is new.
  const isUnchanged = changes.every(
    (one) => one.name.startsWith(AS_ANSWERED) || (!isRegression(one) && one.kind !== 'fixed'),
  )
  return (change) => {
    const at = parseStepIndex(change)
    if (change.name.startsWith(AS_ANSWERED) && isUnchanged) return true
    if (at !== undefined && unknown.includes(at)) return true
    return (
      lostFrom !== undefined && (at ?? Infinity) >= lostFrom && !isFatal(change.result?.failure)
    )
  }
}
