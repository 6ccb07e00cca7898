/** The shortest decimal text that reads back as the same number. Special values are `-0`, `nan`, `inf` and `-inf`. */
export function formatDouble(value: number): string {
  if (Number.isNaN(value)) return 'nan'
  if (value === Number.POSITIVE_INFINITY) return 'inf'
  if (value === Number.NEGATIVE_INFINITY) return '-inf'
  return value === 0 && Object.is(value, -0) ? '-0' : String(value)
}

const FLOAT_DIGITS_MAX = 9
/**
 * The search can start at six digits, because two six-digit texts never map to the same normal
 * float. Shorter texts are still found, with trailing zeros.
 */
const FLOAT_DIGITS_MIN = 6
const SMALLEST_NORMAL_FLOAT = 1.1754943508222875e-38

/** Like doubleText, for a 32-bit float: 0.1, not 0.10000000149011612. */
export function formatFloat32(value: number): string {
  return formatDouble(findShortestFloat32(value))
}

/**
 * Returns the number with the fewest decimal digits that rounds to the same 32-bit float as
 * `value`. If several do, it returns the nearest.
 */
function findShortestFloat32(value: number): number {
  const single = Math.fround(value)
  if (!Number.isFinite(single) || Number.isInteger(single)) return single
  const isNormal = Math.abs(single) >= SMALLEST_NORMAL_FLOAT
  for (let digits = isNormal ? FLOAT_DIGITS_MIN : 1; digits < FLOAT_DIGITS_MAX; digits += 1) {
    const shortened = Number(single.toPrecision(digits))
    if (Math.fround(shortened) === single) return shortened
  }
  return Number(single.toPrecision(FLOAT_DIGITS_MAX))
}

/** Formats a decimal from its unscaled integer: (-50n, 2) gives `-0.50`. */
export function formatDecimal(unscaled: bigint, scale: number): string {
  if (scale === 0) return unscaled.toString()
  const digits = (unscaled < 0n ? -unscaled : unscaled).toString().padStart(scale + 1, '0')
  const sign = unscaled < 0n ? '-' : ''
  return `${sign}${digits.slice(0, -scale)}.${digits.slice(-scale)}`
}
