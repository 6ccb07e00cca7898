import { compareByPrecedence, type IndexedCandidate } from './candidate.js'

/** A set of chosen items. It is complete when no feature has a count of 0. */
export interface FeatureCover {
  readonly items: readonly IndexedCandidate[]
  /**
   * How many items have each feature, indexed by feature number. Pinned items are counted but are
   * not in `items`.
   */
  readonly counts: Int32Array
}

export function updateCover(
  { items, counts }: FeatureCover,
  {
    out = [],
    taken = [],
  }: { readonly out?: readonly IndexedCandidate[]; readonly taken?: readonly IndexedCandidate[] },
): FeatureCover {
  const after = counts.slice()
  for (const item of items) if (out.includes(item)) adjustFeatureCounts(after, item, -1)
  for (const item of taken) adjustFeatureCounts(after, item, 1)
  return { items: [...items.filter((item) => !out.includes(item)), ...taken], counts: after }
}

/** Adds an item's features to the counts, or subtracts them if `by` is -1. */
function adjustFeatureCounts(counts: Int32Array, { features }: IndexedCandidate, by: 1 | -1): void {
  for (const feature of features) counts[feature] = (counts[feature] ?? 0) + by
}

export function sumCoverWeight({ items }: FeatureCover): number {
  return items.reduce((sum, { candidate }) => sum + candidate.weight, 0)
}

/** Completes a cover with free items. Returns undefined if they cannot cover every feature. */
export function completeCover(
  free: readonly IndexedCandidate[],
  cover: FeatureCover,
): FeatureCover | undefined {
  const counts = cover.counts.slice()
  const items = [...cover.items, ...coverGreedily(free, counts)]
  return counts.includes(0) ? undefined : removeRedundantItems({ items, counts })
}

/** Repeatedly picks the item with the most uncovered features per unit of weight, and updates `counts`. */
function coverGreedily(items: readonly IndexedCandidate[], counts: Int32Array) {
  const chosen: IndexedCandidate[] = []
  const worths = items.map((item) => computeGainPerWeight(item, counts))
  for (;;) {
    let [best, most] = [-1, 0]
    for (let at = 0; at < items.length; at += 1) {
      // An item's worth only decreases as others are chosen, so one that was already too low need
      // not be recomputed.
      if ((worths[at] as number) <= most) continue
      const worth = computeGainPerWeight(items[at] as IndexedCandidate, counts)
      worths[at] = worth
      if (worth > most) [best, most] = [at, worth]
    }
    const item = items[best]
    if (!item) return chosen
    chosen.push(item)
    adjustFeatureCounts(counts, item, 1)
  }
}

function computeGainPerWeight(
  { features, candidate }: IndexedCandidate,
  counts: Int32Array,
): number {
  let gain = 0
  for (const feature of features) if (counts[feature] === 0) gain += 1
  return gain / candidate.weight
}

/** Removes redundant items, most expensive first. On a tie, the item with lower precedence goes first. */
function removeRedundantItems(cover: FeatureCover): FeatureCover {
  const counts = cover.counts.slice()
  const byWeight = cover.items.toSorted(
    ({ candidate: one }, { candidate: other }) =>
      other.weight - one.weight || compareByPrecedence(other, one),
  )
  const gone = new Set<IndexedCandidate>()
  for (const item of byWeight) {
    if (!isRedundant(item, counts)) continue
    adjustFeatureCounts(counts, item, -1)
    gone.add(item)
  }
  return { items: cover.items.filter((item) => !gone.has(item)), counts }
}

/** Whether other items cover all features of an item that is itself included in `counts`. */
function isRedundant({ features }: IndexedCandidate, counts: Int32Array): boolean {
  for (const feature of features) if (counts[feature] === 1) return false
  return true
}
