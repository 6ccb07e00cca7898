import type { Ignored } from './verdict.js'

/** What cannot be checked of an endpoint without a profile, and how to get one. A report says it in a line of its own. */
export const WITHOUT_PROFILE: Ignored = {
  what: 'which OIDs stand for types that only DuckDB has',
  because:
    'no profile declares them for this endpoint; npx --no-install goldeneye probe profile --output FILE writes one for --profile',
}
