import { type Diagnosed, diagnoseNoEffect } from '../../core/diagnosis.js'
import type { ErrorClass } from '../../core/error-class.js'
import { isDataMismatch } from '../../core/severity.js'
import type { Symptom } from '../../core/symptom.js'
import { SYMPTOMS } from '../../core/symptom-text.js'
import { OUTAGE_ORACLE } from '../../core/verdict.js'
import { statementKind } from '../../sql/statement-kind.js'
import type { DifferenceKey } from '../key/key.js'

/** Whether the mismatch is an error that depends on stored rows or definitions. */
export function dependsOnStoredData({ kind, symptom }: DifferenceKey): boolean {
  return kind === 'outcome' && hasErrorClass(symptom, ['binder', 'catalog', 'conversion'])
}

/** Whether wrong rows in a table can cause the mismatch. Constraints and casts fail or succeed depending on the rows. */
export function mayFollowWrite({ kind, symptom, oracle, change = '' }: DifferenceKey): boolean {
  if (oracle === OUTAGE_ORACLE) return false
  return (
    isDataMismatch(kind) ||
    hasErrorClass(symptom, ['constraint']) ||
    symptom.violation === 'wrong-row-count' ||
    /Failed to commit: .*constraint/.test(change) ||
    (kind === 'outcome' && hasErrorClass(symptom, ['conversion']))
  )
}

/** Whether the subject acknowledged a write that conflicts with another transaction. */
export function isMissedConflict({ symptom, change = '' }: DifferenceKey): boolean {
  const isAccepted =
    ['done', 'rows'].includes(symptom.outcomes?.actual ?? '') &&
    hasErrorClass(symptom, ['constraint', 'transaction'])
  return isAccepted && /duplicate key|conflict/i.test(change)
}

/** Returns the diagnosis that a mismatch suggests. A known difference with that `cause=` covers the mismatch. */
export function suggestDiagnosis({ shows, skeleton }: DifferenceKey): Diagnosed | undefined {
  const isNotBegun = shows === SYMPTOMS.idleInTransaction && statementKind(skeleton) === 'BEGIN'
  return isNotBegun ? diagnoseNoEffect('BEGIN') : undefined
}

/** Whether either side failed with one of these error classes. */
function hasErrorClass({ outcomes }: Symptom, classes: readonly ErrorClass[]): boolean {
  return classes.some((one) => [outcomes?.expected, outcomes?.actual].includes(`error ${one}`))
}
