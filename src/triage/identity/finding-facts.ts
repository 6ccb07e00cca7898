import { differingCells } from '../../judge/rows/differing-cells.js'
import { sameTag } from '../../judge/tags.js'
import type { Evidence } from '../../model/history.js'
import type { Outcome } from '../../model/outcome.js'
import type { Profile } from '../../model/profile.js'
import type { Mismatch, Oracle } from '../../model/verdict.js'
import { splitStatements } from '../../sql/split.js'
import { differencePattern } from './difference-pattern.js'
import type { FindingFacts } from './fingerprint.js'
import { asBlamed, culprit } from './signature.js'

/**
 * Collects the facts from which a finding's id is computed. `types` comes from the subject's
 * profile and is used to read its values.
 */
export function findingFacts(
  oracle: Oracle,
  found: Mismatch,
  { evidence, types = new Map() }: { evidence: Evidence; types?: Profile['types'] },
): FindingFacts {
  const mismatch = asBlamed(found, evidence.plan)
  const text = culprit(mismatch, evidence.plan)
  const part = partedAt(evidence, mismatch, types)
  return {
    oracle: oracle.name,
    mismatch,
    culprit: splitStatements(text)[part]?.text ?? text,
    part,
    evidence,
    showing: differencePattern(evidence, found, types),
  }
}

/**
 * Returns the index of the first statement in a multi-statement text whose results differ, or the
 * last index if none differs individually.
 */
function partedAt(
  { reference, subject }: Evidence,
  { stepIndex = -1 }: Mismatch,
  types: Profile['types'],
): number {
  const [ours, theirs] = [reference.records[stepIndex], subject.records[stepIndex]]
  const outcomes = ours?.outcomes ?? []
  const at = outcomes.findIndex((outcome, index) =>
    isParted(outcome, theirs?.outcomes[index], types),
  )
  return at >= 0 ? at : Math.max(0, outcomes.length - 1)
}

function isParted(ours: Outcome, theirs: Outcome | undefined, types: Profile['types']): boolean {
  if (ours.kind !== theirs?.kind) return true
  if (ours.kind === 'rows' && theirs.kind === 'rows') {
    const isSame = ours.rows.length === theirs.rows.length && sameTag(ours.tag, theirs.tag)
    return !isSame || differingCells(ours, theirs, types).length > 0
  }
  if (ours.kind === 'done' && theirs.kind === 'done') {
    return ours.affected !== theirs.affected || !sameTag(ours.tag, theirs.tag)
  }
  return false
}
