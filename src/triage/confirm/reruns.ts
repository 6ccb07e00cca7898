import type { Oracle } from '../../core/verdict.js'

/** How often a case of the user or of a suite is rerun to confirm a mismatch. */
export const CONFIRMATION_RUNS = 2

export interface RerunLimits<Result> {
  readonly runsMax: number
  /** Called before each run with the results so far. */
  readonly isDecided: (results: readonly Result[]) => boolean
}

/**
 * The loop of every repetition and confirmation. Calls `run` until the question is decided, and returns
 * the results. A run that was cut short returns undefined: it does not count, and no other follows.
 */
export async function rerun<Result>(
  run: (results: readonly Result[]) => Promise<Result | undefined>,
  { runsMax, isDecided }: RerunLimits<Result>,
): Promise<readonly Result[]> {
  const results: Result[] = []
  while (results.length < runsMax && !isDecided(results)) {
    const result = await run(results)
    if (result === undefined) break
    results.push(result)
  }
  return results
}

/** How many reruns showed something. The run that prompted them does not count. */
export interface Tally {
  readonly seen: number
  readonly of: number
}

export function tally<Result>(results: readonly Result[], shows: (one: Result) => unknown): Tally {
  return { seen: results.filter(shows).length, of: results.length }
}

/** How many of the runs of a recording failed. */
export interface FailureRate {
  readonly failed: number
  readonly runs: number
}

/**
 * Why one occurrence of a mismatch may not be enough, and what confirms it then.
 *
 * - `chance`: something besides the bug may have caused it, such as a restart. One rerun must show it.
 * - `timing`: a busy machine, or an old bug that strikes at random, can cause it. Every rerun must show it.
 * - A rate: a recording had it this often. The reruns must show it clearly more often.
 */
export type Doubt = 'chance' | 'timing' | FailureRate | undefined

export function findDoubt(
  oracle: Pick<Oracle, 'needsRepetition'> | undefined,
  mayBeChance: boolean,
): Doubt {
  if (oracle?.needsRepetition) return 'timing'
  return mayBeChance ? 'chance' : undefined
}

/** `open`: a further rerun can still change the answer. */
export type Confirmation = 'confirmed' | 'unconfirmed' | 'open'

/** The confirmation rule of every command. Without `runsMax`, no rerun is left, so the answer is never `open`. */
export function judgeReruns(doubt: Doubt, now: Tally, runsMax = now.of): Confirmation {
  const { seen, of } = now
  const left = Math.max(0, runsMax - of)
  if (doubt === undefined) return 'confirmed'
  if (doubt === 'chance') return conclude(seen > 0, left > 0)
  if (doubt === 'timing') return conclude(seen > 0 && seen === of + left, seen === of && left > 0)
  const isAsRare = of >= CONFIRMATION_RUNS && seen * doubt.runs <= doubt.failed * of
  const atWorst = { seen: seen + left, of: of + left }
  return conclude(hasRisen(doubt, now), !isAsRare && hasRisen(doubt, atWorst))
}

export function isConfirmed(doubt: Doubt, reruns: Tally): boolean {
  return judgeReruns(doubt, reruns) === 'confirmed'
}

function conclude(isShown: boolean, mayBeShown: boolean): Confirmation {
  if (isShown) return 'confirmed'
  return mayBeShown ? 'open' : 'unconfirmed'
}

/** The accepted probability that an unchanged rate looks risen. */
const SIGNIFICANCE = 0.001

/** Fisher's exact test. */
function hasRisen(recorded: FailureRate, now: Tally): boolean {
  const failed = recorded.failed + now.seen
  let ways = 0
  for (let late = now.seen; late <= Math.min(failed, now.of); late += 1)
    ways += countChoices(now.of, late) * countChoices(recorded.runs, failed - late)
  return ways / countChoices(recorded.runs + now.of, failed) < SIGNIFICANCE
}

function countChoices(all: number, chosen: number): number {
  let count = 1
  for (let at = 0; at < Math.min(chosen, all - chosen); at += 1) count *= (all - at) / (at + 1)
  return chosen > all ? 0 : count
}
