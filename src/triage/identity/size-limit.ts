/** From this size on, an answer or a text that lost something is taken for cut. Smaller ones are left by reduction. */
const CUT_FROM = 200

/**
 * Where something is lost: `none` for a small answer, or the size that is left, `about 1024 rows`. Two endpoints that
 * cut at 1 024 and at 65 535 rows have different faults, and neither is the loss of one row of two. The size is rounded
 * to a power of two, so that it does not depend on how far a case was reduced.
 */
export function sizeLimit(left: number, unit: 'rows' | 'characters'): string {
  return left < CUT_FROM ? 'none' : `about ${2 ** Math.round(Math.log2(left))} ${unit}`
}
