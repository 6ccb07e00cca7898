import { printNoEffect } from '../core/compat/diagnoses.js'
import { decodeViolation, parseError } from '../core/compat/outcomes.js'
import { parseWrongOutcome, SYMPTOMS } from '../core/compat/symptoms.js'
import type { ErrorClass } from '../core/error-class.js'
import { isDataMismatch } from '../core/severity.js'
import { OUTAGE_ORACLE } from '../core/verdict.js'
import { statementKind } from '../sql/statement-kind.js'
import type { DifferenceKey } from './identity/difference-key.js'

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
    decodeViolation(shows).code === 'wrong-row-count' ||
    /Failed to commit: .*constraint/.test(change) ||
    (kind === 'outcome' && hasErrorClass(shows, ['conversion']))
  )
}

/** Whether the subject acknowledged a write that conflicts with another transaction. */
export function isMissedConflict({ shows, change = '' }: DifferenceKey): boolean {
  const { actual } = parseWrongOutcome(shows) ?? {}
  const isAccepted =
    (actual === 'done' || actual === 'rows') && hasErrorClass(shows, ['constraint', 'transaction'])
  return isAccepted && /duplicate key|conflict/i.test(change)
}

/** Returns the diagnosis that a mismatch suggests. A known difference with that `cause=` covers the mismatch. */
export function suggestDiagnosis({ shows, skeleton }: DifferenceKey): string | undefined {
  const isNotBegun = shows === SYMPTOMS.idleInTransaction && statementKind(skeleton) === 'BEGIN'
  return isNotBegun ? printNoEffect('BEGIN') : undefined
}

/** Whether either side failed with one of these error classes. */
function hasErrorClass(shows: string, classes: readonly ErrorClass[]): boolean {
  const { expected, actual } = parseWrongOutcome(shows) ?? {}
  const seen = [expected, actual].map((outcome) => parseError(outcome)?.errorClass)
  return classes.some((one) => seen.includes(one))
}
