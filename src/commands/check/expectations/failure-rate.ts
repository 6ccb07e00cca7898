/** How many of some runs failed. */
export interface FailureRate {
  readonly failed: number
  readonly runs: number
}

/** Enough to tell "always" from a recorded rate of 4 in 9. */
export const RATE_RERUNS_MAX = 24
/** The accepted probability that an unchanged rate looks risen. */
const SIGNIFICANCE = 0.001
/** A rate that is no higher after this many reruns has not clearly risen. */
const RERUNS_MIN = 2

/** Fisher's exact test. `now` must not include the failure that prompted the reruns. */
export function hasRisen(recorded: FailureRate, now: FailureRate): boolean {
  const failed = recorded.failed + now.failed
  let ways = 0
  for (let late = now.failed; late <= Math.min(failed, now.runs); late += 1)
    ways += countChoices(now.runs, late) * countChoices(recorded.runs, failed - late)
  return ways / countChoices(recorded.runs + now.runs, failed) < SIGNIFICANCE
}

export function needsMoreRuns(recorded: FailureRate, now: FailureRate): boolean {
  const isAsRare =
    now.runs >= RERUNS_MIN && now.failed * recorded.runs <= recorded.failed * now.runs
  const atWorst = { failed: now.failed + RATE_RERUNS_MAX - now.runs, runs: RATE_RERUNS_MAX }
  return !isAsRare && !hasRisen(recorded, now) && hasRisen(recorded, atWorst)
}

function countChoices(all: number, chosen: number): number {
  let count = 1
  for (let at = 0; at < Math.min(chosen, all - chosen); at += 1) count *= (all - at) / (at + 1)
  return chosen > all ? 0 : count
}
