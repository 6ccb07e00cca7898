const RUNS_MAX = 30

/**
 * What a run of concurrent clients shows. Which of them meet is chance: some faults show in one run of three. So a fault gets as
 * many runs as make a miss unlikely. An endpoint without one gets a single run, which must show nothing.
 */
export async function shownBy<T>(run: () => Promise<T | undefined>, hasFault = true) {
  let shown = await run()
  for (let count = 1; hasFault && shown === undefined && count < RUNS_MAX; count += 1)
    shown = await run()
  return shown
}
