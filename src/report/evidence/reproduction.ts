import type { FindingSummary } from '../findings.js'

/**
 * Whether a rerun is known to have shown the finding again. The count of an intermittent finding may
 * include the original run, so a single occurrence proves no reproduction.
 */
export function isReproduced({ status, confirmed }: FindingSummary): boolean {
  return status === 'confirmed' || (status === 'flaky' && (confirmed?.times ?? 0) > 1)
}
