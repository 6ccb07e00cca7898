import { listStepIdentifiers } from '../../compare/affected-objects.js'
import { compareWithReference } from '../../compare/state-mismatch.js'
import type { Evidence } from '../../core/history.js'
import { getObjectName, ROWS_KEY } from '../../core/state.js'
import { isUnreadableChange } from '../../core/symptom.js'
import type { KnownDifferences } from '../excuse/known/known-differences.js'
import type { CaseDifference } from './case-difference.js'

/**
 * Drops the wrong rows that later statements read from a table that has diverged. A wrong result
 * alone could be a bug in one query, so the table's final contents must differ too.
 */
export function dropLaterReads(
  all: readonly CaseDifference[],
  evidence: Evidence,
  known: KnownDifferences,
): readonly CaseDifference[] {
  if (all.length < 2) return all
  const keys = compareWithReference(evidence)?.keys.filter((key) => key.startsWith(ROWS_KEY)) ?? []
  const tables = new Set(keys.map(getObjectName))
  const divergedAt = new Map<string, number>()
  return all.filter((one) => {
    const { stepIndex = -1, facts } = one.mismatch
    const step = evidence.plan.steps[stepIndex]
    if (!step || one.known || !showsWrongRows(one)) return true
    const read = listStepIdentifiers(step).filter((name) => tables.has(name))
    if (read.some((name) => (divergedAt.get(name) ?? Infinity) < stepIndex)) return false
    // A mismatch that may be accepted, or that may only be a value's encoding, must not hide the divergence.
    if (!known.mayBecomeKnown(one.key) && !one.key.edge && facts?.cell?.actual !== null)
      for (const name of read) divergedAt.set(name, stepIndex)
    return true
  })
}

function showsWrongRows({ key: { kind, symptom, fault } }: CaseDifference): boolean {
  return (
    kind === 'row-count' ||
    kind === 'order' ||
    (kind === 'value' && !isUnreadableChange(symptom.change) && !fault)
  )
}
