import type { IndexedCandidate } from './candidate.js'
import { type FeatureCover, updateCover } from './cover.js'

/** The most that the kept cases may amount to, including the pinned ones. */
export interface SelectionLimit {
  readonly cases?: number
  /** Their total run time on standalone DuckDB. */
  readonly ms?: number
}

export function isWithinLimit(
  items: readonly IndexedCandidate[],
  { cases = Infinity, ms = Infinity }: SelectionLimit,
): boolean {
  return items.length <= cases && items.reduce((sum, item) => sum + getMs(item), 0) <= ms
}

/**
 * Adds the free items that cover most within the limit. A feature is worth as much as the number of
 * cases that have it: a bug in what many tests use matters more than one in a function that a single test calls.
 */
export function coverWithinLimit(
  free: readonly IndexedCandidate[],
  pinned: FeatureCover,
  limit: SelectionLimit,
): FeatureCover {
  const { counts: worths } = updateCover(pinned, { taken: free })
  const { cases = Infinity, ms = Infinity } = limit
  const fill = (costOf: (item: IndexedCandidate) => number) =>
    fillGreedily(free, pinned, { limit, worths, costOf })
  const sumWorth = ({ counts }: FeatureCover): number =>
    worths.reduce((sum, worth, feature) => sum + (counts[feature] ? worth : 0), 0)
  // Many quick cases can use up the time that one better case needs, and the other way around.
  const [largest, quickest] = [fill(() => 1), fill((item) => 1 / cases + (getMs(item) + 1) / ms)]
  return sumWorth(quickest) > sumWorth(largest) ? quickest : largest
}

interface Scoring {
  readonly limit: SelectionLimit
  readonly worths: Int32Array
  readonly costOf: (item: IndexedCandidate) => number
}

function fillGreedily(
  free: readonly IndexedCandidate[],
  pinned: FeatureCover,
  { limit: { cases = Infinity, ms = Infinity }, worths, costOf }: Scoring,
): FeatureCover {
  let cover = pinned
  let msLeft = pinned.items.reduce((left, item) => left - getMs(item), ms)
  // A score only falls as others are chosen, so one that was already too low need not be recomputed.
  const scores = free.map(() => Infinity)
  while (cover.items.length < cases) {
    const { counts } = cover
    let best: { readonly item: IndexedCandidate; readonly score: number } | undefined
    for (const [at, item] of free.entries()) {
      const most = best?.score ?? 0
      if ((scores[at] as number) <= most || getMs(item) > msLeft) continue
      const gain = item.features.reduce(
        (sum, one) => sum + (counts[one] ? 0 : (worths[one] ?? 0)),
        0,
      )
      const score = gain / costOf(item)
      scores[at] = score
      if (score > most) best = { item, score }
    }
    if (!best) break
    cover = updateCover(cover, { taken: [best.item] })
    msLeft -= getMs(best.item)
  }
  return cover
}

function getMs({ candidate }: IndexedCandidate): number {
  return candidate.ms ?? 0
}
