import type { Evidence } from '../model/history.js'
import type { Profile } from '../model/profile.js'
import { type Mismatch, mismatchesIn, type Oracle, type Verdict, verdictOf } from '../model/verdict.js'
import { absentTarget } from '../targets/absent.js'
import { isStandalone } from './reference-crash.js'

/** Returns the evidence that a run with the reference as its subject, and no reference, would have. */
export function isolateReference({ plan, reference }: Evidence): Evidence {
  const records = reference.records.map((one) => ({ ...one, outcomes: [], status: undefined }))
  return { plan, reference: { target: absentTarget.facts, records, state: [] }, subject: reference }
}

/** Lists the mismatches that a reference-free oracle finds in the reference itself. */
export function judgeReference(oracle: Oracle, evidence: Evidence, profile: Profile): readonly Mismatch[] {
  if (!oracle.reportsUpstream || evidence.concurrent || !isStandalone(evidence.reference)) return []
  return mismatchesIn(oracle.judge(isolateReference(evidence), profile))
}

/** Judges the subject, without the mismatches that the reference shares. Triage reports those as upstream. */
export function judgeSubject(oracle: Oracle, evidence: Evidence, profile: Profile): Verdict {
  const verdict = oracle.judge(evidence, profile)
  if (verdict.kind !== 'mismatch') return verdict
  const shared = new Set(judgeReference(oracle, evidence, profile).map(formatKey))
  const all = mismatchesIn(verdict)
  const own = all.filter((one) => !shared.has(formatKey(one)))
  if (own.length === all.length) return verdict
  const ignored = { what: `a mismatch of ${oracle.name}`, because: 'the reference has the same bug' }
  return verdictOf(own, [...verdict.ignored, ignored])
}

function formatKey({ mismatch, code, stepIndex, subject }: Mismatch): string {
  return JSON.stringify([mismatch, code, stepIndex, subject])
}
