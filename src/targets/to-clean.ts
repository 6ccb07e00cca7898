import { parseOwnName } from './own-names.js'
import type { RunState } from './processes/run-marks.js'

/**
 * Whether to drop a leftover object, and why. `because` completes a sentence that starts with the
 * object's name.
 */
export interface CleanupDecision {
  readonly goes: boolean
  readonly because: string
  /** Undefined if the name has no timestamp. */
  readonly ageMs: number | undefined
  /** Kept only because its run is not known on this machine. It would be dropped if the user gave a minimum age. */
  readonly isAbandonable?: boolean
}

export interface CleaningRules {
  readonly nowMs: number
  /**
   * The minimum age for dropping objects of runs that this machine does not know. Undefined drops
   * none, and 0 drops all.
   */
  readonly olderThanMs: number | undefined
  readonly runNamed: (run: string) => RunState
}

/**
 * Drops the leftovers of runs that ended on this machine. For runs elsewhere, only the user knows
 * whether they have ended.
 */
export function decideCleanup(
  name: string,
  { nowMs, olderThanMs, runNamed }: CleaningRules,
): CleanupDecision {
  const own = parseOwnName(name)
  if (!own) return { goes: false, ageMs: undefined, because: 'goldeneye makes no such name' }
  const ageMs = own.madeMs === undefined ? undefined : Math.max(0, nowMs - own.madeMs)
  const run = own.run === undefined ? undefined : runNamed(own.run)
  if (run?.kind === 'alive') {
    return { goes: false, ageMs, because: `its run is alive here, process ${run.pid}` }
  }
  if (run?.kind === 'dead') return { goes: true, ageMs, because: 'its run has ended here' }
  const because = 'its run is not known here'
  const goes = olderThanMs !== undefined && (olderThanMs === 0 || (ageMs ?? -1) >= olderThanMs)
  return goes ? { goes, ageMs, because } : { goes, ageMs, because, isAbandonable: true }
}
