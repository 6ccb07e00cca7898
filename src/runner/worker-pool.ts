export interface WorkerPoolOptions<Item, Lane> {
  readonly lanes: readonly Lane[]
  readonly signal: AbortSignal
  /** Supplies more items when a worker is idle. Returns an empty list if none are left. */
  readonly more?: () => readonly Item[]
}

/**
 * Hands each item, in order, to the next free worker, until all are done or `signal` is aborted.
 * After an error, no new item starts, and the error is thrown once all workers have finished.
 */
export async function runInWorkerPool<Item, Lane>(
  items: readonly Item[],
  { lanes, signal, more = () => [] }: WorkerPoolOptions<Item, Lane>,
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
