import type { Oracle } from '../../core/verdict.js'

/** How often a case of the user or of a suite is rerun to confirm a mismatch. */
export const CONFIRMATION_RUNS = 2

/**
 * Why one occurrence of a mismatch may not be enough.
 *
 * - `chance`: something besides the bug may have caused it, such as a restart of the server.
 * - `timing`: a busy machine, or an old bug that strikes at random, can cause it in any run.
 */
export type Doubt = 'chance' | 'timing' | undefined

export function findDoubt(
  oracle: Pick<Oracle, 'needsRepetition'> | undefined,
  mayBeChance: boolean,
): Doubt {
  if (oracle?.needsRepetition) return 'timing'
  return mayBeChance ? 'chance' : undefined
}

/** The confirmation rule of every command. The counts are those of the reruns, without the original run. */
export function isConfirmed(
  doubt: Doubt,
  { seen, of }: { readonly seen: number; readonly of: number },
): boolean {
  if (doubt === undefined) return true
  return seen > 0 && (doubt === 'chance' || seen === of)
}

export interface RerunLimits {
  readonly runsMax: number
  /** Called before each run with the number of runs so far. */
  readonly isDecided: (runs: number) => boolean
}

/** The loop of every repetition and confirmation. Calls `run` until the question is decided, and returns the number of runs. */
export async function rerunUntil(
  run: () => Promise<unknown>,
  { runsMax, isDecided }: RerunLimits,
): Promise<number> {
  let runs = 0
  for (; runs < runsMax && !isDecided(runs); runs += 1) await run()
  return runs
}
