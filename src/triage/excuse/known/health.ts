export type ReviewReason = 'stale' | 'changed' | 'expired' | 'unused' | 'too-broad'

/** The facts needed to review a known difference. The caller collects them. */
export interface KnownDifferenceHealth {
  /** The current result of the known difference's own case. Undefined if the case cannot run here. */
  readonly shows: 'agrees' | 'differs' | 'differs-otherwise' | undefined
  readonly isExpired: boolean
  /**
   * `counted`: recent runs to which the known difference applied. `seen`: how many of those matched
   * it. `wanted`: how many runs are needed to report it as unused.
   */
  readonly runs: { readonly counted: number; readonly seen: number; readonly wanted: number }
  readonly looks: number
}

/** A known difference with more distinct symptoms than this probably covers several bugs. */
const SYMPTOMS_MAX = 3

export function listReviewReasons({
  shows,
  isExpired,
  runs,
  looks,
}: KnownDifferenceHealth): readonly ReviewReason[] {
  const isUnused = runs.counted >= runs.wanted && runs.seen === 0
  return [
    ...(shows === 'agrees' ? (['stale'] as const) : []),
    ...(shows === 'differs-otherwise' ? (['changed'] as const) : []),
    ...(isExpired ? (['expired'] as const) : []),
    ...(isUnused ? (['unused'] as const) : []),
    ...(looks > SYMPTOMS_MAX ? (['too-broad'] as const) : []),
  ]
}
