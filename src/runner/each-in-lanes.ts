export interface Lanes<Item, Lane> {
  readonly lanes: readonly Lane[]
  readonly signal: AbortSignal
  /** Further items for a lane that has nothing to do; none where all are done. */
  readonly more?: () => readonly Item[]
}

/**
 * Hands items to the lanes in order, each to the next free one, until all are done or `signal` is aborted. After an
 * error no other item begins, and the error is thrown when no lane works any more.
 */
export async function eachInLanes<Item, Lane>(
  items: readonly Item[],
  { lanes, signal, more = () => [] }: Lanes<Item, Lane>,
  work: (item: Item, lane: Lane) => Promise<void>,
): Promise<void> {
  const waiting = [...items]
  let hasFailed = false
  const next = () => {
    if (hasFailed || signal.aborted) return undefined
    if (waiting.length === 0) waiting.push(...more())
    return waiting.shift()
  }
  const run = async (lane: Lane): Promise<void> => {
    for (let item = next(); item; item = next()) {
      await work(item, lane).catch((error: unknown) => {
        hasFailed = true
        throw error
      })
    }
  }
  const working = lanes.map(run)
  await Promise.allSettled(working)
  await Promise.all(working)
}
