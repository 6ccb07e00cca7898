import { printNoEffect } from '../../core/compat/diagnoses.js'
import { hasErrorClass, hasSubjectSucceeded, isViolation } from '../../core/compat/key-symptoms.js'
import { SYMPTOMS } from '../../core/compat/symptoms.js'
import { isDataMismatch } from '../../core/severity.js'
import { OUTAGE_ORACLE } from '../../core/verdict.js'
import { statementKind } from '../../sql/statement-kind.js'
import type { DifferenceKey } from '../group/identity/difference-key.js'

/** Whether the mismatch is an error that depends on stored rows or definitions. */
export function dependsOnStoredData({ kind, shows }: DifferenceKey): boolean {
  return kind === 'outcome' && hasErrorClass(shows, ['binder', 'catalog', 'conversion'])
}

/** Whether wrong rows in a table can cause the mismatch. Constraints and casts fail or succeed depending on the rows. */
export function mayFollowWrite({ kind, shows, oracle, change = '' }: DifferenceKey): boolean {
  if (oracle === OUTAGE_ORACLE) return false
  return (
    isDataMismatch(kind) ||
    hasErrorClass(shows, ['constraint']) ||
    isViolation(shows, 'wrong-row-count') ||
    /Failed to commit: .*constraint/.test(change) ||
    (kind === 'outcome' && hasErrorClass(shows, ['conversion']))
  )
}

/** Whether the subject acknowledged a write that conflicts with another transaction. */
export function isMissedConflict({ shows, change = '' }: DifferenceKey): boolean {
  const isAccepted =
    hasSubjectSucceeded(shows) && hasErrorClass(shows, ['constraint', 'transaction'])
  return isAccepted && /duplicate key|conflict/i.test(change)
}

/** Returns the diagnosis that a mismatch suggests. A known difference with that `cause=` covers the mismatch. */
export function suggestDiagnosis({ shows, skeleton }: DifferenceKey): string | undefined {
  const isNotBegun = shows === SYMPTOMS.idleInTransaction && statementKind(skeleton) === 'BEGIN'
  return isNotBegun ? printNoEffect('BEGIN') : undefined
}
