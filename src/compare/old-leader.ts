import type { Concurrent } from '../core/history.js'
import type { Profile } from '../core/profile.js'

/**
 * Whether reads may have come from a deposed leader. A paused or partitioned leader keeps serving
 * reads until it learns of its successor.
 */
export function mayLeaderBeOld({ clients }: Concurrent, { reads }: Profile): boolean {
  return reads === 'local' && clients.flat().some(({ kind }) => kind === 'fault')
}
