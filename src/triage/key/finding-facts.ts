import { findDifferingCells } from '../../compare/rows/differing-cells.js'
import { isSameCommandTag } from '../../compare/tags.js'
import type { Evidence } from '../../core/history.js'
import type { Outcome } from '../../core/outcome.js'
import type { Profile } from '../../core/profile.js'
import type { Mismatch, Oracle } from '../../core/verdict.js'
import { splitStatements } from '../../sql/split.js'
import { getCulpritSql, moveToBlamedStep } from './culprit.js'
import type { FindingFacts } from './id.js'
import { buildDifferencePattern } from './symptom.js'

/**
 * Collects the facts from which a finding's id is computed. `types` comes from the subject's
 * profile and is used to read its values.
 */
export function collectFindingFacts(
  oracle: Oracle,
  found: Mismatch,
  { evidence, types = new Map() }: { evidence: Evidence; types?: Profile['types'] },
): FindingFacts {
  const mismatch = moveToBlamedStep(found, evidence.plan)
  const text = getCulpritSql(mismatch, evidence.plan)
  const part = findDifferingStatement(evidence, mismatch, types)
  return {
    oracle: oracle.name,
    mismatch,
    culprit: splitStatements(text)[part]?.text ?? text,
    part,
    evidence,
    showing: buildDifferencePattern(evidence, found, types),
  }
}

/**
 * Returns the index of the first statement in a multi-statement text whose results differ, or the
 * last index if none differs individually.
 */
function findDifferingStatement(
  { reference, subject }: Evidence,
  { stepIndex = -1 }: Mismatch,
  types: Profile['types'],
): number {
  const [ours, theirs] = [reference.records[stepIndex], subject.records[stepIndex]]
  const outcomes = ours?.outcomes ?? []
  const at = outcomes.findIndex((outcome, index) =>
    outcomesDiffer(outcome, theirs?.outcomes[index], types),
  )
  return at >= 0 ? at : Math.max(0, outcomes.length - 1)
}

function outcomesDiffer(
  ours: Outcome,
  theirs: Outcome | undefined,
  types: Profile['types'],
): boolean {
  if (ours.kind !== theirs?.kind) return true
  if (ours.kind === 'rows' && theirs.kind === 'rows') {
    const isSame = ours.rows.length === theirs.rows.length && isSameCommandTag(ours.tag, theirs.tag)
    return !isSame || findDifferingCells(ours, theirs, types).length > 0
  }
  if (ours.kind === 'done' && theirs.kind === 'done') {
    return ours.affected !== theirs.affected || !isSameCommandTag(ours.tag, theirs.tag)
  }
  return false
}
