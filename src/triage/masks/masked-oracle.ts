import type { Evidence } from '../../model/history.js'
import type { Profile } from '../../model/profile.js'
import { agree, mismatchesIn, type Oracle, type Verdict } from '../../model/verdict.js'
import { type CaseDifference, isSame } from '../differences.js'
import {
  type DifferenceKey,
  differenceKeyOf,
  isOfReporting,
  symptomOf,
} from '../identity/difference-key.js'
import { rememberEvidence } from '../identity/seen-in.js'
import { maskDifference, maskRepeats } from './mask-difference.js'

/**
 * An oracle that ignores known differences, while another one after them is confirmed and reduced. Statements become shorter
 * meanwhile, so those at its step, and those in how the endpoint reports, are matched only by how the answers differ.
 */
export function maskedOracle(
  oracle: Oracle,
  hits: readonly CaseDifference[],
  sought: CaseDifference,
): Oracle {
  const isHabit = ({ key }: CaseDifference) =>
    isOfReporting(key) && symptomOf(key) !== symptomOf(sought.key)
  const isSeen = (hit: CaseDifference, key: DifferenceKey): boolean => {
    if (isHabit(hit) || hit.mismatch.stepIndex === sought.mismatch.stepIndex)
      return symptomOf(hit.key) === symptomOf(key)
    return JSON.stringify(hit.key) === JSON.stringify(key)
  }
  // An earlier difference that looks like the sought one is not masked, because that would hide both.
  const isTwin = (hit: CaseDifference) => !hit.known && isSeen(hit, sought.key)
  const own = hits.filter((hit) => hit.oracle.name === oracle.name && !isTwin(hit))
  if (own.length === 0) return oracle
  const judge = (all: Evidence, profile: Profile): Verdict => {
    // An accepted one is ignored once at each step, any other once for each answer. What differs after that is another difference.
    const done = new Map<string, number>()
    for (let evidence = all; ; ) {
      const verdict = oracle.judge(evidence, profile)
      if (verdict.kind !== 'mismatch') return verdict
      const key = differenceKeyOf(oracle.name, verdict, { evidence, types: profile.types })
      const hit = own.find((one) => isSeen(one, key))
      const which = [hit?.key.shows, hit && isHabit(hit) && verdict.summary]
      const place = JSON.stringify([verdict.stepIndex, hit?.key.kind, which])
      const times = done.get(place) ?? 0
      const answers = all.subject.records[verdict.stepIndex ?? -1]?.outcomes.length || 1
      if (!hit || times >= (hit.known ? 1 : answers)) {
        for (const one of [verdict, ...mismatchesIn(verdict).slice(0, 1)])
          rememberEvidence(one, evidence)
        return verdict
      }
      done.set(place, times + 1)
      const mask = { oracle, mismatch: verdict, match: hit.match, profile }
      // Equal counts are masked together, whether they are too high or too low.
      const isTogether = isHabit(hit) && sought.key.kind !== 'affected-rows'
      const masks = maskDifference(
        isTogether ? maskRepeats(evidence, verdict, mask) : evidence,
        mask,
      )
      const next = masks.find(
        (one) => one === masks.at(-1) || !isSame(oracle.judge(one, profile), verdict),
      )
      if (!next) return agree(verdict.ignored)
      evidence = next
    }
  }
  return { ...oracle, judge }
}
