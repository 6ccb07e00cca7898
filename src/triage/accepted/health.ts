export type ReviewReason = 'stale' | 'changed' | 'expired' | 'unused' | 'too-broad'

/** The facts by which a known difference is reviewed. The caller collects them. */
export interface KnownDifferenceHealth {
  /** What its own case shows now; undefined where the case cannot be run here. */
  readonly shows: 'agrees' | 'differs' | 'differs-otherwise' | undefined
  readonly isExpired: boolean
  /**
   * `counted`: recent runs in which it applied. `seen`: those in which it was seen. `wanted`: how many runs are needed
   * for a complaint.
   */
  readonly runs: { readonly counted: number; readonly seen: number; readonly wanted: number }
  readonly looks: number
}

/** A known difference that shows in more ways than this probably covers several differences. */
export const LOOKS_MAX = 3

export function complaintsOf({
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
    ...(looks > LOOKS_MAX ? (['too-broad'] as const) : []),
  ]
}
