import { ANY_STATEMENT } from '../../../cases/known-match-line.js'
import { toStoredOracleName } from '../../../core/compat/oracles.js'
import { generalizeSymptom } from '../../../core/compat/symptoms.js'
import type { KnownMatch } from '../../../core/known.js'
import { type DifferenceKey, formatExactSymptom } from '../../group/identity/difference-key.js'

/** Also accepts the long texts that earlier versions truncated in the middle of a word. */
function isSameChange(accepted: string, seen = ''): boolean {
  const isCut = accepted.endsWith('…') && seen.endsWith('…')
  return accepted === seen || (isCut && accepted.startsWith(seen.slice(0, -1)))
}

/**
 * Also accepts skeletons from earlier versions, whose reducer produced DECIMAL(18) instead of
 * DECIMAL and left some single values in a VALUES list.
 */
function isSameSkeleton(accepted: string, seen: string): boolean {
  const plain = (text: string) => text.replaceAll('DECIMAL(INTEGER)', 'DECIMAL')
  const alone = accepted.replace(
    /^SELECT \* FROM \(VALUES \((VARCHAR::.*?)\)(?:, \(\w+\))*\)$/,
    'SELECT $1',
  )
  return [accepted, alone].some((one) => plain(one) === plain(seen))
}

function isSameSymptom(accepted: string, key: DifferenceKey): boolean {
  const { shows, formerShows } = key
  return [shows, formerShows, formatExactSymptom(key), generalizeSymptom(key)].includes(accepted)
}

export function coversDifference(match: KnownMatch, key: DifferenceKey): boolean {
  const { oracle, kinds, types, shows, format, limit, missing, change, uses } = match
  return (
    (oracle === undefined || toStoredOracleName(oracle) === toStoredOracleName(key.oracle)) &&
    (kinds === 'any' || kinds.includes(key.kind)) &&
    (match.skeleton === ANY_STATEMENT || isSameSkeleton(match.skeleton, key.skeleton)) &&
    (types === undefined || types.join('\n') === key.types.join('\n')) &&
    (shows === undefined || isSameSymptom(shows, key)) &&
    (format === undefined || format === key.format) &&
    (limit === undefined || limit === key.limit) &&
    (match.edge === undefined || match.edge === key.edge) &&
    (match.effect === undefined || match.effect === (key.effect ?? match.effect)) &&
    (missing === undefined || missing === key.missing) &&
    (change === undefined || isSameChange(change, key.change)) &&
    (uses === undefined || uses.every((use) => key.uses?.includes(use)))
  )
}
