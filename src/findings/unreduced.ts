import type { Case } from '../model/case.js'
import type { CaseId } from '../model/plan.js'
import type { Sides, Trial } from '../trial/trial.js'
import { differencesIn } from './differences.js'
import { storyOf } from './investigate/concurrent-excerpt.js'
import { type Finding, findingOf } from './investigate/finding.js'
import { upToMismatch } from './investigate/up-to-mismatch.js'
import type { WaitingDifference } from './queue.js'

interface Origin {
  readonly sides: Sides
  readonly from: CaseId | undefined
  readonly observed?: string
}

/** Builds a finding without executing anything. Its case ends at the step with the mismatch. */
export function buildUnreduced(
  { trial, difference }: Pick<WaitingDifference, 'trial' | 'difference'>,
  origin: Origin,
): Finding {
  const { oracle, mismatch } = difference
  const { concurrent } = trial.evidence
  const whole = { trial, oracle, mismatch }
  const found = concurrent ? storyOf(whole, concurrent) : upToMismatch(whole, origin.sides)
  return findingOf(found, { ...origin, plan: concurrent?.plan })
}

/** Finds the mismatch that a finding's case was saved for. An unreduced case may have other mismatches before it. */
export function findRecordedMismatch(
  { header }: Case,
  trial: Trial,
  sides: Sides,
): Omit<WaitingDifference, 'from'> | undefined {
  if (header.finding === undefined) return undefined
  const { all } = differencesIn(trial, sides.profile)
  const ofKind = all.filter(({ key }) => key.kind === header.kind)
  const origin = { sides, from: header.from }
  // An id includes the subject's profile, so it differs on another server.
  const difference =
    ofKind.findLast(
      (one) => buildUnreduced({ trial, difference: one }, origin).id === header.finding,
    ) ?? ofKind.at(-1)
  return difference && { difference, others: all, trial }
}
