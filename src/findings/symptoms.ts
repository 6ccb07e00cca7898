import { isOfRows } from '../model/gravity.js'
import { OUTAGE_ORACLE } from '../model/verdict.js'
import { statementKind } from '../sql/statement-kind.js'
import type { DifferenceKey } from './identity/difference-key.js'

/** Whether the mismatch is an error that depends on stored rows or definitions. */
export function isOfStored({ kind, shows }: DifferenceKey): boolean {
  return kind === 'outcome' && /error (?:binder|catalog|conversion) /.test(shows)
}

/** Whether wrong rows in a table can cause the mismatch. Constraints and casts fail or succeed depending on the rows. */
export function mayFollowWrite({ kind, shows, oracle, change = '' }: DifferenceKey): boolean {
  if (oracle === OUTAGE_ORACLE) return false
  return (
    isOfRows(kind) ||
    /error constraint|counts n rows|suspends a page/.test(shows) ||
    /Failed to commit: .*constraint/.test(change) ||
    (kind === 'outcome' && shows.includes('error conversion '))
  )
}

/** Whether the subject acknowledged a write that conflicts with another transaction. */
export function isMissedConflict({ shows, change = '' }: DifferenceKey): boolean {
  const isAccepted = /^(?:done|rows) where error (?:constraint|transaction) /.test(shows)
  return isAccepted && /duplicate key|conflict/i.test(change)
}

/** Returns the diagnosis that a mismatch suggests. A known difference with that `cause=` covers the mismatch. */
export function suggestDiagnosis({ shows, skeleton }: DifferenceKey): string | undefined {
  const isNotBegun = shows === 'T (open) became I (idle)' && statementKind(skeleton) === 'BEGIN'
  return isNotBegun ? 'an earlier BEGIN has no effect' : undefined
}
