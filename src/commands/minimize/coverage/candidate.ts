export interface Candidate {
  /** A unique name, used as the final tiebreaker. */
  readonly name: string
  readonly features: readonly string[]
  /** The cost of keeping the case, greater than 0 (see weight.ts). */
  readonly weight: number
  /** The run time, which only a time limit uses. */
  readonly ms?: number
  /**
   * Whether the case is kept regardless of coverage: regressions, known differences, and cases
   * marked with `-- pin`.
   */
  readonly isPinned: boolean
  readonly wasKept: boolean
  /** The order in which cases were first seen; lower is older. */
  readonly age: number
}

/** A candidate with its features as numbers, which are faster to compare than strings. */
export interface IndexedCandidate {
  readonly candidate: Candidate
  readonly features: Int32Array
}

/** The candidates in tiebreak order, and the feature names indexed by number. */
export interface IndexedCandidates {
  readonly items: readonly IndexedCandidate[]
  readonly names: readonly string[]
}

/** Assigns numbers to the features of all candidates. The result does not depend on the order of the candidates. */
export function indexCandidates(candidates: readonly Candidate[]): IndexedCandidates {
  const numbers = new Map<string, number>()
  const numberOf = (feature: string): number => {
    return numbers.getOrInsert(feature, numbers.size)
  }
  const items = candidates.toSorted(compareByPrecedence).map((candidate) => ({
    candidate,
    features: Int32Array.from(new Set(candidate.features), numberOf),
  }))
  return { items, names: [...numbers.keys()] }
}

/** Sorts previously kept cases first, then older ones, then by name. */
export function compareByPrecedence(one: Candidate, other: Candidate): number {
  if (one.wasKept !== other.wasKept) return one.wasKept ? -1 : 1
  if (one.age !== other.age) return one.age - other.age
  return one.name < other.name ? -1 : Number(one.name > other.name)
}
