import { buildMissingValue } from '../../compare/rows/row-differences.js'
import type { Assertion } from '../../core/assertion.js'
import type { Evidence } from '../../core/history.js'
import { LOCATION } from '../../core/mismatch-location.js'
import type { Profile } from '../../core/profile.js'
import type { Verdict } from '../../core/verdict.js'
import { type Mismatch, mismatchesIn, type Oracle, verdictOf } from '../../core/verdict.js'
import type { CaseDifference } from '../group/case-difference.js'
import { printKey } from '../key/exact.js'
import {
  buildBaseSymptomKey,
  buildDifferenceKey,
  type DifferenceKey,
  isReportingDifference,
} from '../key/key.js'

export type MismatchPredicate = (
  mismatch: Mismatch,
  evidence: Evidence,
  profile: Profile,
) => boolean

/** Makes an oracle report only the wanted mismatches, so that reduction cannot drift to another bug. */
export function focusOracle(oracle: Oracle, isWanted: MismatchPredicate): Oracle {
  const judge: Oracle['judge'] = (evidence, profile) =>
    filterMismatches(oracle.judge(evidence, profile), (one) => isWanted(one, evidence, profile))
  return { ...oracle, judge }
}

export function filterMismatches(verdict: Verdict, isKept: (one: Mismatch) => boolean): Verdict {
  if (verdict.kind !== 'mismatch') return verdict
  return verdictOf(mismatchesIn(verdict).filter(isKept), verdict.ignored)
}

/**
 * Makes an oracle report every failed assertion, including those that may follow from another. A
 * column has one example for each symptom, so the sought value is added if it is wrong too.
 */
export function includeConsequences(oracle: Oracle, sought: Mismatch): Oracle {
  const listFailures = ({ failures, missing }: Assertion<Mismatch>): readonly Mismatch[] => {
    const [first] = failures
    const column = first?.[LOCATION]?.cell?.column
    const value = missing?.find(({ expected }) => expected === sought[LOCATION]?.cell?.reference)
    return column && value
      ? [...failures, { ...first, ...buildMissingValue(column, value) }]
      : failures
  }
  const judge: Oracle['judge'] = (evidence, profile) => {
    const assertions = evidence.concurrent ? undefined : oracle.listAssertions?.(evidence, profile)
    return assertions
      ? verdictOf(assertions.flatMap(listFailures))
      : oracle.judge(evidence, profile)
  }
  return { ...oracle, judge }
}

/**
 * Makes an oracle ignore other differences while one is confirmed and reduced. Reduction changes the
 * statements, so differences at the same step and reporting differences are matched by symptom only.
 */
export function ignoreDifferences(
  oracle: Oracle,
  others: readonly CaseDifference[],
  sought: CaseDifference,
): Oracle {
  const isLike = (other: CaseDifference, key: DifferenceKey): boolean => {
    const symptom = buildBaseSymptomKey(other.key)
    const isAnywhere =
      isReportingDifference(other.key) || other.mismatch.stepIndex === sought.mismatch.stepIndex
    return isAnywhere && symptom !== buildBaseSymptomKey(sought.key)
      ? symptom === buildBaseSymptomKey(key)
      : printKey({ ...other.key, suspects: undefined }) ===
          printKey({ ...key, suspects: undefined })
  }
  // Ignoring a difference that looks like the sought one would hide both.
  const own = others.filter(
    (other) => other.oracle.name === oracle.name && !isLike(other, sought.key),
  )
  if (own.length === 0) return oracle
  return focusOracle(oracle, (mismatch, evidence, { types }) => {
    const ofKind = own.filter(({ key }) => key.kind === mismatch.mismatch)
    if (ofKind.length === 0) return true
    const key = buildDifferenceKey(oracle.name, mismatch, { evidence, types })
    return !ofKind.some((other) => isLike(other, key))
  })
}
