import { compareWithoutAsking } from '../../../compare/determined/whole-nondeterminism.js'
import { type Plan, statementAt } from '../../../core/plan.js'
import { wasCutAtHarmlessFault } from './broken-responses.js'
import { type CheckResults, formatCheckId } from './check-result.js'
import type { Change } from './compare.js'
import type { Recording } from './expectation.js'

/**
 * An outdated recording lacks some of the current checks. If a check without a recorded result fails, the
 * failure may be new or as old as the recording. That is neither a pass nor a regression.
 */
export function markUnrecorded(
  changes: readonly Change[],
  { isOutdated, expectations }: Recording,
  results: CheckResults,
): readonly Change[] {
  if (!isOutdated && !wasCutAtHarmlessFault(expectations, results)) return changes
  return changes.map((one) =>
    one.lacksRecord ? { ...one, kind: 'unrecorded', isBehindFix: undefined } : one,
  )
}

/** A recording may lack the rows of a query with a nested LIMIT or window, which it was not able to compare. */
export function markFirstComparisons(
  changes: readonly Change[],
  { expectations }: Recording,
  plan: Plan,
): readonly Change[] {
  const isFirst = ({ lacksRecord, section, name, result }: Change) =>
    lacksRecord &&
    /^(?:row|value:|order|other:(?:allowed-rows|extra-rows|wrong-order))/.test(name) &&
    expectations.has(formatCheckId({ section, name: 'columns' })) &&
    compareWithoutAsking(statementAt(plan, result?.stepIndex)?.sql ?? '') &&
    (!name.startsWith('other:') || !expectations.has(formatCheckId({ section, name: 'value:1' })))
  return changes.map((one) => (isFirst(one) ? { ...one, kind: 'changed' } : one))
}

export function isUnrecorded({ kind }: Pick<Change, 'kind'>): boolean {
  return kind === 'unrecorded'
}

/** Adds the unrecorded failures of a case's other executions, so that none is lost with its rerun. */
export function addUnrecorded(changes: readonly Change[], seen: readonly Change[]): Change[] {
  const unrecorded = new Map(seen.map((one) => [formatCheckId(one), one]))
  for (const one of changes)
    if (one.kind === 'regression' || isUnrecorded(one)) unrecorded.delete(formatCheckId(one))
  return [...changes.filter((one) => !unrecorded.has(formatCheckId(one))), ...unrecorded.values()]
}
