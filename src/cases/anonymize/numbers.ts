import type { NumberReplacer } from './swap.js'

/**
 * Values that are kept because they often cause findings: 0, 1, each integer type's maximum, and
 * the number after it.
 */
const BOUNDARY_VALUES: readonly bigint[] = [
  0n,
  1n,
  ...[7n, 8n, 15n, 16n, 31n, 32n, 63n, 64n, 127n, 128n].flatMap((bits) => [
    2n ** bits - 1n,
    2n ** bits,
  ]),
]

/** Numbers with a larger exponent are near the limits of floating-point types. */
const EXPONENT_MAX = 30

const NUMBER = /^(\d*)(?!\d)(\.?)(\d*)([eE][+-]?\d+)?$/

/** Whether an unsigned text is a number. Underscores between digits are allowed. */
export function isNumber(text: string): boolean {
  return /^[\d.]*\d/.test(text) && NUMBER.test(text.replaceAll('_', ''))
}

/**
 * Returns a replacement with the same number of digits and of leading and trailing zeros, which
 * fits the same integer type.
 */
export function anonymizeNumber(swap: NumberReplacer, text: string): string {
  const [, whole = '', point = '', fraction = '', exponent = ''] =
    NUMBER.exec(text.replaceAll('_', '')) ?? []
  if (Math.abs(Number(exponent.slice(1))) >= EXPONENT_MAX) return text
  const other = whole.replace(/[1-9]\d*/, (digits) => anonymizeInteger(swap, digits))
  return (
    other +
    point +
    fraction.replace(/^\d*[1-9]/, (digits) => anonymizeFraction(swap, digits)) +
    exponent
  )
}

/** Chooses among the numbers with the same number of digits that fit into the same integer type. */
function anonymizeInteger(swap: NumberReplacer, digits: string): string {
  const value = BigInt(digits)
  if (BOUNDARY_VALUES.includes(value)) return digits
  const least = 10n ** BigInt(digits.length - 1)
  const ends = [...BOUNDARY_VALUES, least - 1n, least * 10n].toSorted((a, b) => (a < b ? -1 : 1))
  const low = (ends.findLast((end) => end < value) ?? 0n) + 1n
  const high = ends.find((end) => end > value) ?? value
  return String(low + swap(`integer from ${low}`, value - low, high - low))
}

/** The last digit stays nonzero, so that 1.5 and 1.50 are still equal afterwards. */
function anonymizeFraction(swap: NumberReplacer, digits: string): string {
  // Counts only the numbers that do not end in zero: 1 to 9, 11 to 19, ...
  const rank = BigInt(digits) - BigInt(digits) / 10n - 1n
  const other = swap('fraction', rank, 9n * 10n ** BigInt(digits.length - 1))
  return String(other + other / 9n + 1n).padStart(digits.length, '0')
}
