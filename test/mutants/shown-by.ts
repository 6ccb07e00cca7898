const RUNS_MAX = 30

/**
 * Repeats a concurrent run until it finds something, because some bugs reproduce in only one run of
 * three. If `hasFault` is false, runs only once.
 */
export async function retryUntilDetected<T>(run: () => Promise<T | undefined>, hasFault = true) {
  let shown = await run()
  for (let count = 1; hasFault && shown === undefined && count < RUNS_MAX; count += 1)
    shown = await run()
  return shown
}
