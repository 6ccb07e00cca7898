import type { Evidence } from '../../model/history.js'
import type { Profile } from '../../model/profile.js'
import { agree, mismatchesIn, type Oracle, type Verdict } from '../../model/verdict.js'
import { type CaseDifference, isSameVerdict } from '../differences.js'
import {
  buildBaseSymptomKey,
  buildDifferenceKey,
  type DifferenceKey,
  isReportingDifference,
} from '../identity/difference-key.js'
import { rememberEvidence } from '../identity/seen-in.js'
import { maskDifference, maskRepeats } from './mask-difference.js'

/**
 * Wraps an oracle so that it ignores earlier differences while a later one is confirmed and
 * reduced. Reduction changes the statements, so differences at the same step and reporting
 * differences are matched by symptom only.
 */
export function buildMaskedOracle(
  oracle: Oracle,
  hits: readonly CaseDifference[],
  sought: CaseDifference,
): Oracle {
  const isSystematic = ({ key }: CaseDifference) =>
    isReportingDifference(key) && buildBaseSymptomKey(key) !== buildBaseSymptomKey(sought.key)
  const isSeen = (hit: CaseDifference, key: DifferenceKey): boolean => {
    if (isSystematic(hit) || hit.mismatch.stepIndex === sought.mismatch.stepIndex)
      return buildBaseSymptomKey(hit.key) === buildBaseSymptomKey(key)
    return JSON.stringify(hit.key) === JSON.stringify(key)
  }
  // Do not mask an earlier difference that looks like the one sought, because that would hide both.
  const isTwin = (hit: CaseDifference) => !hit.known && isSeen(hit, sought.key)
  const own = hits.filter((hit) => hit.oracle.name === oracle.name && !isTwin(hit))
  if (own.length === 0) return oracle
  const judge = (all: Evidence, profile: Profile): Verdict => {
    // Ignore a known difference once per step, and any other once per result. Whatever still
    // differs is a separate difference.
    const done = new Map<string, number>()
    for (let evidence = all; ; ) {
      const verdict = oracle.judge(evidence, profile)
      if (verdict.kind !== 'mismatch') return verdict
      const key = buildDifferenceKey(oracle.name, verdict, { evidence, types: profile.types })
      const hit = own.find((one) => isSeen(one, key))
      const which = [hit?.key.shows, hit && isSystematic(hit) && verdict.summary]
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
      // `maskRepeats` masks all equal counts, whether too high or too low, so it could hide the
      // count that we are looking for.
      const isTogether = isSystematic(hit) && sought.key.kind !== 'affected-rows'
      const masks = maskDifference(
        isTogether ? maskRepeats(evidence, verdict, mask) : evidence,
        mask,
      )
      const next = masks.find(
        (one) => one === masks.at(-1) || !isSameVerdict(oracle.judge(one, profile), verdict),
      )
      if (!next) return agree(verdict.ignored)
      evidence = next
    }
  }
  return { ...oracle, judge }
}
