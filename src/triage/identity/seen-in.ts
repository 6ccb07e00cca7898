import type { Evidence } from '../../model/history.js'
import type { Mismatch } from '../../model/verdict.js'

const seenIn = new WeakMap<Mismatch, Evidence>()

export function rememberEvidence(mismatch: Mismatch, evidence: Evidence): void {
  seenIn.set(mismatch, evidence)
}

/**
 * Returns the masked evidence in which a mismatch is the first difference. In the raw evidence,
 * another difference may precede it.
 */
export function getMaskedEvidence(mismatch: Mismatch, rawEvidence: Evidence): Evidence {
  return seenIn.get(mismatch) ?? rawEvidence
}
