import { readInt16At, readUint16At } from '../text/byte-string.js'

const HEADER_BYTES = 8
const DIGITS_PER_GROUP = 4
const GROUP_MAX = 9999
const POSITIVE = 0x0000
const NEGATIVE = 0x4000
const SPECIAL: Readonly<Record<number, string>> = { 49152: 'nan', 53248: 'inf', 61440: '-inf' }

/**
 * Decodes a binary numeric: group count, weight of the first group, sign, scale, and the four-digit
 * groups. Undefined for invalid bytes.
 */
export function decodeBinaryNumeric(cell: string, start: number, end: number): string | undefined {
  if (end - start < HEADER_BYTES) return undefined
  const count = readUint16At(cell, start)
  if (end - start !== HEADER_BYTES + 2 * count) return undefined
  const weight = readInt16At(cell, start + 2)
  const sign = readUint16At(cell, start + 4)
  const scale = readUint16At(cell, start + 6)
  const special = SPECIAL[sign]
  if (special !== undefined) return special
  if (sign !== POSITIVE && sign !== NEGATIVE) return undefined
  const digits = decodeDigitGroups(cell, start + HEADER_BYTES, end)
  return digits === undefined ? undefined : placeDecimalPoint(digits, { weight, scale, sign })
}

const GROUPS: readonly string[] = Array.from({ length: GROUP_MAX + 1 }, (_, group) =>
  String(group).padStart(DIGITS_PER_GROUP, '0'),
)

function decodeDigitGroups(cell: string, start: number, end: number): string | undefined {
  let digits = ''
  for (let at = start; at < end; at += 2) {
    const group = readUint16At(cell, at)
    if (group > GROUP_MAX) return undefined
    digits += GROUPS[group]
  }
  return digits
}

interface NumericHeader {
  readonly weight: number
  readonly scale: number
  readonly sign: number
}

/** Non-zero digits beyond the scale are kept, so that a wrong scale shows as a difference. */
function placeDecimalPoint(digits: string, { weight, scale, sign }: NumericHeader): string {
  const wholeDigits = (weight + 1) * DIGITS_PER_GROUP
  const whole = wholeDigits <= 0 ? '' : digits.slice(0, wholeDigits).padEnd(wholeDigits, '0')
  const fraction =
    wholeDigits < 0 ? '0'.repeat(-wholeDigits) + digits : digits.slice(Math.max(wholeDigits, 0))
  const shown = fraction.padEnd(scale, '0')
  const rest = shown.slice(scale).replace(/(?<!0)0+$/, '')
  const after = shown.slice(0, scale) + rest
  const text = `${whole.replace(/^0+/, '') || '0'}${after === '' ? '' : `.${after}`}`
  return sign === NEGATIVE && /[1-9]/.test(text) ? `-${text}` : text
}
