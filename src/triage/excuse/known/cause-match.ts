import { ANY_STATEMENT } from '../../../cases/known-match-line.js'
import type { KnownMatch } from '../../../core/known.js'
import { MISMATCH_KINDS, type MismatchKind } from '../../../core/verdict.js'
import type { EventBody } from '../../../report/events.js'
import type { DifferenceKey } from '../../key/key.js'
import { hasNeeds } from '../../key/needs.js'

/** Mismatch kinds that a change in the value of an expression can cause. */
const VALUE_KINDS: readonly MismatchKind[] = ['value', 'row-count', 'affected-rows', 'order']
const OUTCOME_KINDS: readonly MismatchKind[] = ['outcome', 'error-class', 'status']

/**
 * Builds a match that covers one change between two versions in any statement, so that each cause
 * needs to be accepted only once. A cause is an error message, a column type, or an operator or
 * function that returns different values. Returns undefined if the cause is unclear.
 */
export function buildCauseMatch(
  key: Pick<DifferenceKey, 'oracle' | 'kind' | 'shows' | 'change' | 'uses'>,
): KnownMatch | undefined {
  const { oracle, kind, shows, change } = key
  // Matches any oracle, because several notice the effects of an error, for example on the
  // transaction of a DuckLake client.
  if (OUTCOME_KINDS.includes(kind))
    return change ? { kinds: [kind], skeleton: ANY_STATEMENT, change } : undefined
  const any = { oracle, kinds: [kind], skeleton: ANY_STATEMENT }
  const uses = selectMainUses(key.uses ?? [])
  if (kind === 'type') return { ...any, shows, ...(uses.length > 0 && { uses }) }
  if (kind === 'state') return uses.length > 0 ? { ...any, shows, uses } : undefined
  return VALUE_KINDS.includes(kind) && uses.length > 0
    ? { ...any, kinds: VALUE_KINDS, uses }
    : undefined
}

/**
 * Describes a change by its cause if possible: `different values with ~`, `a different type: VARCHAR became
 * BLOB`. `causes` lists the causes that findings have established.
 */
export function describeChangeCause(
  key: DifferenceKey,
  causes: readonly KnownMatch[] = [],
): string {
  const { kind, shows, change = kind } = key
  if (kind === 'type') return `a different type: ${shows}`
  if (!VALUE_KINDS.includes(kind)) return change
  const cause = causes.find((one) => one.uses !== undefined && hasNeeds(one, key))
  return cause?.uses ? `different values with ${cause.uses.join(' ')}` : change
}

export function listCauseMatches(events: readonly EventBody[]): readonly KnownMatch[] {
  return events.flatMap((event) => {
    if (event.type !== 'finding-closed' || !event.sighting) return []
    const kind = MISMATCH_KINDS.find((one) => one === event.mismatch.mismatch)
    const cause = kind && buildCauseMatch({ oracle: 'differential', kind, ...event.sighting })
    return cause ?? []
  })
}

/**
 * Prefers operators to functions, because a minimal statement may need a function only to expose an
 * operator's result.
 */
function selectMainUses(uses: readonly string[]): readonly string[] {
  const operators = uses.filter((use) => /\W/.test(use))
  return operators.length > 0 ? operators : uses
}
