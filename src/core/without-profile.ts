import type { Gap } from './gap.js'
import { LAUNCHER } from './launcher.js'

/**
 * The check that is skipped if an endpoint has no profile, and how to create one. Reports print
 * this on a separate line.
 */
export const WITHOUT_PROFILE: Gap = {
  reason: 'tolerated',
  extent: 'cell',
  what: 'which OIDs stand for types that only DuckDB has',
  because: `no profile declares them for this endpoint; ${LAUNCHER} probe profile --output FILE writes one for --profile`,
}
