import { ANY_STATEMENT } from '../../cases/known-match-line.js'
import { constantFault } from '../../compat/symptoms.js'
import type { KnownMatch } from '../../model/known.js'
import { type DifferenceKey, isOfAnyStatement } from '../identity/difference-key.js'

/**
 * Covers what the endpoint does with any statement, such as errors without SQLSTATE or a wrong count with right rows. A run reports that
 * once, so one acceptance has to be enough. Undefined for any other mismatch, and for the type of what a function returns.
 */
export function habitMatch(
  key: Pick<DifferenceKey, 'oracle' | 'kind' | 'shows' | 'uses' | 'fault'>,
  hasRightRows = false,
): KnownMatch | undefined {
  const { oracle, kind, uses = [] } = key
  const always = uses.length === 0 ? constantFault(key) : undefined
  const isOnlyCount = kind === 'affected-rows' && hasRightRows && always !== undefined
  const isHabit = isOfAnyStatement(key) && (kind !== 'type' || always !== undefined)
  if (!isHabit && !isOnlyCount) return undefined
  const shows = always ?? key.shows
  // Several oracles notice a broken protocol.
  return { ...(kind !== 'protocol' && { oracle }), kinds: [kind], skeleton: ANY_STATEMENT, shows }
}
