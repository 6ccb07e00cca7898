import {
  type Candidate,
  type IndexedCandidate,
  type IndexedCandidates,
  indexCandidates,
} from './candidate.js'
import { completeCover, type FeatureCover, sumCoverWeight, updateCover } from './cover.js'
import { coverWithinLimit, isWithinLimit, type SelectionLimit } from './limit.js'

export interface KeptCase {
  readonly candidate: Candidate
  /** The sorted features that no other kept case has. A pinned case may have none. */
  readonly alone: readonly string[]
}

export interface LostFeature {
  readonly feature: string
  /** The names of the cases that have it. */
  readonly cases: readonly string[]
}

export interface CorpusSelection {
  readonly kept: readonly KeptCase[]
  /** Sorted by name. */
  readonly gone: readonly Candidate[]
  readonly featuresBefore: number
  /** The number of distinct features in the kept cases. Without a limit, it equals `featuresBefore`. */
  readonly featuresAfter: number
  /** The features that no kept case has, the most common first. */
  readonly lost: readonly LostFeature[]
  /** Set if the pinned cases alone exceed the limit. */
  readonly isOverLimit: boolean
}

/** A new selection replaces the previous one only if it costs less than this fraction of it. */
const WORTH_A_CHANGE = 0.9

/**
 * Selects a cheap set of cases that covers all features. The previous selection stays unless a new
 * one is at least 10% cheaper. If that set exceeds the limit, selects the cases that cover most within it.
 */
export function chooseCases(
  candidates: readonly Candidate[],
  limit: SelectionLimit = {},
): CorpusSelection {
  const { items, names } = indexCandidates(candidates)
  const nothing: FeatureCover = { items: [], counts: new Int32Array(names.length) }
  const pinned = items.filter(({ candidate }) => candidate.isPinned)
  const free = items.filter(({ candidate }) => !candidate.isPinned)
  const { counts } = updateCover(nothing, { taken: pinned })
  const cover = findStableCover(free, { items: [], counts })
  const complete = { ...cover, items: [...pinned, ...cover.items] }
  const chosen = isWithinLimit(complete.items, limit)
    ? complete
    : coverWithinLimit(free, { items: pinned, counts }, limit)
  return {
    ...buildSelectionFromCover({ items, names }, chosen),
    lost: listLostFeatures({ items, names }, chosen),
    isOverLimit: !isWithinLimit(pinned, limit),
  }
}

function listLostFeatures(
  { items, names }: IndexedCandidates,
  { counts }: FeatureCover,
): readonly LostFeature[] {
  const uses = items.flatMap(({ candidate: { name }, features }) =>
    Array.from(
      features.filter((one) => counts[one] === 0),
      (one) => ({ one, name }),
    ),
  )
  return [...Map.groupBy(uses, ({ one }) => names[one] ?? '')]
    .map(([feature, all]) => ({ feature, cases: all.map(({ name }) => name).sort() }))
    .sort((a, b) => b.cases.length - a.cases.length || (a.feature < b.feature ? -1 : 1))
}

function findStableCover(free: readonly IndexedCandidate[], pinned: FeatureCover): FeatureCover {
  const fresh = findCheapCover(free, pinned)
  const before = free.filter(({ candidate }) => candidate.wasKept)
  const steady = completeCover(free, updateCover(pinned, { taken: before }))
  const isKept = before.length > 0 && steady !== undefined
  return isKept && sumCoverWeight(fresh) >= WORTH_A_CHANGE * sumCoverWeight(steady) ? steady : fresh
}

function buildSelectionFromCover(
  { items, names }: IndexedCandidates,
  { items: kept, counts }: FeatureCover,
) {
  const stays = new Set(kept)
  const aloneOf = ({ features }: IndexedCandidate): readonly string[] =>
    Array.from(features)
      .filter((feature) => counts[feature] === 1)
      .map((feature) => names[feature] ?? '')
      .sort()
  const byName = items.toSorted((one, other) =>
    one.candidate.name < other.candidate.name ? -1 : 1,
  )
  return {
    kept: byName
      .filter((item) => stays.has(item))
      .map((item) => ({ candidate: item.candidate, alone: aloneOf(item) })),
    gone: byName.filter((item) => !stays.has(item)).map(({ candidate }) => candidate),
    featuresBefore: names.length,
    featuresAfter: counts.reduce((sum, has) => sum + Number(has > 0), 0),
  }
}

/** Up to this corpus size every single change is tried, which takes a fraction of a second. */
const SMALL_CORPUS_MAX = 150

/**
 * Finds a cheap cover that contains `pinned` by local search: it adds or removes one item for as
 * long as that helps.
 */
function findCheapCover(free: readonly IndexedCandidate[], pinned: FeatureCover): FeatureCover {
  let best = completeCover(free, pinned) ?? pinned
  for (let before: FeatureCover | undefined; before !== best;) {
    before = best
    for (const other of listNeighbors(free, best, pinned))
      if (other && sumCoverWeight(other) < sumCoverWeight(best)) best = other
  }
  return best
}

function* listNeighbors(
  free: readonly IndexedCandidate[],
  cover: FeatureCover,
  pinned: FeatureCover,
) {
  const bases = free.length > SMALL_CORPUS_MAX ? [cover] : [cover, pinned]
  for (const base of bases) {
    for (const out of cover.items)
      yield completeCover(
        free.filter((item) => item !== out),
        updateCover(base, { out: [out] }),
      )
    if (free.length <= SMALL_CORPUS_MAX)
      for (const item of free)
        if (!base.items.includes(item))
          yield completeCover(free, updateCover(base, { taken: [item] }))
  }
}
