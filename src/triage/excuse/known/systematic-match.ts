import { ANY_STATEMENT } from '../../../cases/known-match-line.js'
import type { KnownMatch } from '../../../core/known.js'
import { generalizeSymptom } from '../../key/general-symptoms.js'
import { type DifferenceKey, isSystematicMismatch } from '../../key/key.js'

/**
 * Builds a match for a systematic mismatch, which the endpoint produces for any statement: errors
 * without SQLSTATE, for example, or a wrong affected-row count with correct rows. A run reports it
 * once, so accepting it once must be enough. Returns undefined for all other mismatches, including
 * a function's wrong return type.
 */
export function buildSystematicMatch(
  key: Pick<DifferenceKey, 'oracle' | 'kind' | 'shows' | 'symptom' | 'uses' | 'fault' | 'lost'>,
  hasRightRows = false,
): KnownMatch | undefined {
  const { oracle, kind, uses = [] } = key
  // A process that dies has a bug in that statement. A missing error is covered only for its class.
  if (key.lost === 'server' || key.symptom.outcomes?.actual === 'unknown crash') return undefined
  const isGeneral = uses.length === 0 && kind !== 'crash' && kind !== 'hang'
  const isOfSqlstate = kind === 'error-class' && key.fault !== undefined
  const always =
    isGeneral || isOfSqlstate || key.symptom.omitted ? generalizeSymptom(key) : undefined
  const isOnlyCount = kind === 'affected-rows' && hasRightRows && always !== undefined
  const isSystematic = isSystematicMismatch(key) && (kind !== 'type' || always !== undefined)
  if (!isSystematic && !isOnlyCount) return undefined
  const shows = always ?? key.shows
  // Several oracles notice a protocol violation or a wrong SQLSTATE.
  return {
    ...(kind !== 'protocol' && !isOfSqlstate && { oracle }),
    kinds: [kind],
    skeleton: ANY_STATEMENT,
    shows,
  }
}
