/**
 * An incomplete result or text of at least this size counts as truncated. Smaller ones are typical
 * of reduced cases.
 */
const TRUNCATED_SIZE_MIN = 200

/**
 * Describes the size at which a result was truncated, such as `about 1024 rows`, or returns `none`
 * for a small result. Truncating at 1,024 rows, truncating at 65,535 rows and losing one row of two
 * are different bugs. The size is rounded to a power of two, so that it does not depend on how far
 * the case was reduced.
 */
export function describeSizeLimit(left: number, unit: 'rows' | 'characters'): string {
  return left < TRUNCATED_SIZE_MIN ? 'none' : `about ${2 ** Math.round(Math.log2(left))} ${unit}`
}
