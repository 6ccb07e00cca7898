import pLimit from 'p-limit'

export interface WorkerPoolOptions<Lane> {
  /** One lane per worker. A lane is never used for two items at once. */
  readonly lanes: readonly Lane[]
  readonly signal?: AbortSignal
}

/**
 * Hands each item, in order, to the next free worker, until all are done or `signal` is aborted.
 * An item is taken only once a worker is free, so `items` may depend on earlier results. After an
 * error, no new item starts, and the error is thrown once all workers have finished.
 */
export async function runInWorkerPool<Item, Lane>(
  items: Iterable<Item>,
  { lanes, signal }: WorkerPoolOptions<Lane>,
  work: (item: Item, lane: Lane) => Promise<void>,
): Promise<void> {
  const limit = pLimit(lanes.length)
  const free = [...lanes]
  const running = new Set<Promise<unknown>>()
  const errors: unknown[] = []
  const runOnFreeLane = async (item: Item): Promise<void> => {
    const lane = free.shift() as Lane
    await work(item, lane).catch((error: unknown) => errors.push(error))
    free.push(lane)
  }
  const isStopped = (): boolean => errors.length > 0 || signal?.aborted === true
  try {
    for (const item of isStopped() ? [] : items) {
      const task: Promise<unknown> = limit(runOnFreeLane, item).finally(() => running.delete(task))
      running.add(task)
      // An empty task finishes as soon as a worker is free.
      await limit(() => undefined)
      if (isStopped()) break
    }
  } finally {
    await Promise.all(running)
  }
  if (errors.length > 0) throw errors[0]
}
