import type { Plan } from '../../../core/plan.js'
import type { Search } from './search.js'

/**
 * Removes chunks of n/2, n/4, ... 1 items, working from the end. This needs a third of the
 * executions of ddmin.
 */
export async function minimizeByChunks<T>(
  search: Search,
  items: readonly T[],
  planWith: (kept: readonly T[]) => Plan | undefined,
): Promise<readonly T[]> {
  let kept = items
  for (let size = Math.ceil(kept.length / 2); size > 1; size = Math.ceil(size / 2)) {
    kept = await runChunkRemovalPass(search, kept, { size, planWith })
  }
  for (let before: number | undefined; before !== kept.length;) {
    before = kept.length
    kept = await runChunkRemovalPass(search, kept, { size: 1, planWith })
  }
  return kept
}

interface Pass<T> {
  readonly size: number
  readonly planWith: (kept: readonly T[]) => Plan | undefined
}

async function runChunkRemovalPass<T>(search: Search, items: readonly T[], pass: Pass<T>) {
  let kept = items
  for (let end = kept.length; end > 0;) {
    const tried: Shorter<T>[] = []
    const found = await search.first(generateChunkRemovals(kept, end, pass, tried))
    const taken = found === undefined ? undefined : tried[found]
    if (!taken) return kept
    kept = taken.kept
    end = Math.min(taken.end - pass.size, kept.length)
  }
  return kept
}

interface Shorter<T> {
  readonly kept: readonly T[]
  /** The index at which the removed chunk ended. */
  readonly end: number
}

/**
 * Yields plans that each lack one chunk, assuming that all earlier chunks must stay. `tried`
 * records how each plan was made.
 */
function* generateChunkRemovals<T>(
  items: readonly T[],
  from: number,
  { size, planWith }: Pass<T>,
  tried: Shorter<T>[],
): Generator<Plan> {
  for (let end = from; end > 0; end -= size) {
    const kept = [...items.slice(0, Math.max(0, end - size)), ...items.slice(end)]
    const plan = planWith(kept)
    if (!plan) continue
    tried.push({ kept, end })
    yield plan
  }
}
