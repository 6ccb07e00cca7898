import { ANY_STATEMENT } from '../../../cases/known-match-line.js'
import type { KnownMatch } from '../../../core/known.js'
import { type DifferenceKey, formatExactSymptom } from '../../group/identity/difference-key.js'
import { generalizeSymptom } from '../../group/identity/general-symptoms.js'
import { hasRequestFailure } from '../../group/identity/request-failure.js'

function isSameSymptom(accepted: string, key: DifferenceKey, form: string | undefined): boolean {
  if (form !== undefined) return hasRequestFailure(key.request, { form, response: accepted })
  return [key.shows, formatExactSymptom(key), generalizeSymptom(key)].includes(accepted)
}

/** One of the statements in flight has caused an outage, so two outages without a common one have different causes. */
export function coversLoss({ lost, running }: KnownMatch, key: DifferenceKey): boolean {
  if (lost === 'connection' && key.lost === 'server') return false
  if (running === undefined) return true
  return running.length === 0
    ? key.running?.length === 0
    : running.some((kind) => key.running?.includes(kind))
}

export function coversDifference(match: KnownMatch, key: DifferenceKey): boolean {
  const { oracle, kinds, types, shows, format, limit, missing, change, uses } = match
  return (
    (oracle === undefined || oracle === key.oracle) &&
    (kinds === 'any' || kinds.includes(key.kind)) &&
    (match.skeleton === ANY_STATEMENT || match.skeleton === key.skeleton) &&
    (types === undefined || types.join('\n') === key.types.join('\n')) &&
    (shows === undefined || isSameSymptom(shows, key, match.request)) &&
    (format === undefined || format === key.format) &&
    (limit === undefined || limit === key.limit) &&
    (match.edge === undefined || match.edge === key.edge) &&
    (match.effect === undefined || match.effect === (key.effect ?? match.effect)) &&
    (missing === undefined || missing === key.missing) &&
    (change === undefined || change === key.change) &&
    coversLoss(match, key) &&
    (uses === undefined || uses.every((use) => key.uses?.includes(use)))
  )
}
