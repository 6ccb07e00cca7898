import type { Evidence } from '../../model/history.js'
import type { Profile } from '../../model/profile.js'
import { agree, type Mismatch, type Oracle, type Verdict } from '../../model/verdict.js'
import type { CaseDifference } from '../differences.js'
import {
  type DifferenceKey,
  differenceKeyOf,
  isOfAnyStatement,
  symptomOf,
} from '../identity/difference-key.js'
import { rememberEvidence } from '../identity/seen-in.js'
import { maskDifference } from './mask-difference.js'

/**
 * An oracle that ignores known differences, while another one after them is confirmed and reduced. Statements become shorter
 * meanwhile, so those at its step, and those that the endpoint shows in any statement, are matched only by how the answers differ.
 */
export function maskedOracle(
  oracle: Oracle,
  hits: readonly CaseDifference[],
  sought: CaseDifference,
): Oracle {
  const own = hits.filter((hit) => hit.oracle.name === oracle.name)
  if (own.length === 0) return oracle
  const isSeen = (hit: CaseDifference, key: DifferenceKey): boolean => {
    const symptom = symptomOf(hit.key)
    const isHabit = isOfAnyStatement(hit.key) && symptom !== symptomOf(sought.key)
    if (isHabit || hit.mismatch.stepIndex === sought.mismatch.stepIndex)
      return symptom === symptomOf(key)
    return JSON.stringify(hit.key) === JSON.stringify(key)
  }
  const blindTo = (
    mismatch: Mismatch,
    evidence: Evidence,
    profile: Profile,
  ): CaseDifference | undefined => {
    const { types } = profile
    const key = differenceKeyOf(oracle.name, mismatch, { evidence, types })
    return own.find((hit) => isSeen(hit, key))
  }
  return {
    ...oracle,
    judge: (evidence, profile) => judgePast(oracle, evidence, { profile, blindTo }),
  }
}

interface Blindness {
  readonly profile: Profile
  readonly blindTo: (
    mismatch: Mismatch,
    evidence: Evidence,
    profile: Profile,
  ) => CaseDifference | undefined
}

/** Ignores each known difference only once at each step. What still differs after that is another one. */
function judgePast(oracle: Oracle, all: Evidence, { profile, blindTo }: Blindness): Verdict {
  const done = new Set<string>()
  let evidence = all
  for (;;) {
    const verdict = oracle.judge(evidence, profile)
    if (verdict.kind !== 'mismatch') return verdict
    const hit = blindTo(verdict, evidence, profile)
    const place = JSON.stringify([verdict.stepIndex, hit?.key.kind, hit?.key.shows])
    if (!hit || done.has(place)) {
      rememberEvidence(verdict, evidence)
      return verdict
    }
    done.add(place)
    const aside = { oracle, mismatch: verdict, match: hit.match, profile }
    const next = maskDifference(evidence, aside)[0]
    if (!next) return agree(verdict.ignored)
    evidence = next
  }
}
