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
): Promise<void> {
  let kept = items
  const removeChunks = async (size: number): Promise<void> => {
    const without = (end: number) => kept.slice(0, Math.max(0, end - size)).concat(kept.slice(end))
    for (let from = kept.length; from > 0;) {
      // Each candidate lacks one chunk, and assumes that the chunks after it must stay.
      const ends = Array.from({ length: Math.ceil(from / size) }, (_, at) => from - at * size)
      const end =
        ends[(await search.first(ends.values().map((one) => planWith(without(one))))) ?? -1]
      if (end === undefined) return
      kept = without(end)
      from = Math.min(end - size, kept.length)
    }
  }
  for (let size = Math.ceil(kept.length / 2); size > 1; size = Math.ceil(size / 2))
    await removeChunks(size)
  for (let before: number | undefined; before !== kept.length;) {
    before = kept.length
    await removeChunks(1)
  }
}
