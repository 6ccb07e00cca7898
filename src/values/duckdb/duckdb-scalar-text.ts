import { timeText } from '../text/calendar.js'
import { formatDouble } from '../text/number-text.js'
import type { DuckType } from '../types/duck-type.js'

/** DuckDB's text of a scalar value, given its canonical text. */
export function formatDuckDBScalar(cell: string, type: DuckType): string {
  if (type.id === 'DECIMAL') return type.width === type.scale ? dropLeadingZero(cell) : cell
  return (WRITERS[type.name] ?? String)(cell)
}

/** DuckDB prints a DECIMAL(2,2) as `.50`. */
function dropLeadingZero(cell: string): string {
  return cell.replace(/^(-?)0\./, '$1.')
}

const WRITERS: Readonly<Record<string, (cell: string) => string>> = {
  FLOAT: (cell) =>
    formatDuckDBFloat(/\d/.test(cell) ? formatShortestFloat(Math.fround(Number(cell))) : cell),
  DOUBLE: formatDuckDBFloat,
  BLOB: (cell) => formatDuckDBBlob(Buffer.from(cell.slice(2), 'hex')),
  DATE: moveEraAfterDate,
  TIME: trimFractionZeros,
  TIME_NS: trimFractionZeros,
  TIMETZ: shortenUtcOffset,
  'TIME WITH TIME ZONE': shortenUtcOffset,
  TIMESTAMP: formatDuckDBTimestamp,
  TIMESTAMP_S: formatDuckDBTimestamp,
  TIMESTAMP_MS: formatDuckDBTimestamp,
  TIMESTAMP_NS: formatDuckDBTimestamp,
  TIMESTAMPTZ: formatDuckDBTimestamp,
  'TIMESTAMP WITH TIME ZONE': formatDuckDBTimestamp,
  INTERVAL: formatDuckDBInterval,
}

/** DuckDB writes `44-03-15 BC` as `44-03-15 (BC)`; in a timestamp the era comes after the date, not at the end. */
function moveEraAfterDate(cell: string): string {
  return cell.replace(/^(\S+)(?!\S)(.*) BC$/, '$1 (BC)$2')
}

/** Removes trailing zeros from a second's fraction. */
export function trimFractionZeros(cell: string): string {
  return cell.replace(/(\.\d*?)0+(?!\d)/, (_, digits: string) => (digits === '.' ? '' : digits))
}

export function shortenUtcOffset(cell: string): string {
  return trimFractionZeros(cell).replace(/(?::00){1,2}$/, (zeros, at: number, whole: string) =>
    /[+-]\d\d(?::\d\d)?$/.test(whole.slice(0, at)) ? '' : zeros,
  )
}

function formatDuckDBTimestamp(cell: string): string {
  return moveEraAfterDate(trimFractionZeros(cell))
}

/**
 * Formats a FLOAT as DuckDB does, with the fewest digits that round-trip. If those digits are on
 * the boundary between two floats, or the value is halfway between two texts, DuckDB uses the
 * DOUBLE's digits. For a few values of 1e8 and above it prints all digits, which this function does
 * not imitate.
 */
function formatShortestFloat(value: number): string {
  if (value === 0) return formatDouble(value)
  for (let count = 1; count < 9; count += 1) {
    const short = Number(value.toPrecision(count))
    if (Math.fround(short) === value) {
      return isBetween(value, short, count) ? formatDouble(value) : formatDouble(short)
    }
  }
  return formatDouble(Number(value.toPrecision(9)))
}

function isBetween(value: number, short: number, count: number): boolean {
  const { digits } = splitDigitsAndExponent(formatDouble(value))
  if (digits.length === count + 1 && digits.endsWith('5')) return true
  return isOnBorder(value, short)
}

/** Whether a number lies exactly halfway between a 32-bit float and one of its neighbors. */
function isOnBorder(value: number, short: number): boolean {
  return (
    short === (value + getAdjacentFloat32(value, 1)) / 2 ||
    short === (value + getAdjacentFloat32(value, -1)) / 2
  )
}

/** The next 32-bit float away from zero (1) or toward zero (-1). */
function getAdjacentFloat32(value: number, step: 1 | -1): number {
  const floats = new Float32Array([value])
  const bits = new Uint32Array(floats.buffer)
  bits[0] = (bits[0] ?? 0) + step
  return floats[0] ?? 0
}

/** Formats the shortest digits as DuckDB does: `1.0`, `1e-05`, `1e+16`. */
export function formatDuckDBFloat(shortest: string): string {
  if (!/\d/.test(shortest)) return shortest
  const text = formatFixedOrScientific(shortest, 15)
  return /[.e]/.test(text) ? text : `${text}.0`
}

/** Uses scientific notation if the exponent is below -4 or above `exponentMax`. */
export function formatFixedOrScientific(shortest: string, exponentMax: number): string {
  const { sign, digits, exponent } = splitDigitsAndExponent(shortest)
  if (exponent < -4 || exponent > exponentMax) {
    const mantissa = digits.length > 1 ? `${digits[0]}.${digits.slice(1)}` : digits
    const size = Math.abs(exponent).toString().padStart(2, '0')
    return `${sign}${mantissa}e${exponent < 0 ? '-' : '+'}${size}`
  }
  if (exponent < 0) return `${sign}0.${'0'.repeat(-exponent - 1)}${digits}`
  const whole = digits.slice(0, exponent + 1).padEnd(exponent + 1, '0')
  const fraction = digits.slice(exponent + 1)
  return fraction === '' ? sign + whole : `${sign}${whole}.${fraction}`
}

/** Splits the text of a JavaScript number into its significant digits and the power of ten of the first digit. */
function splitDigitsAndExponent(text: string): {
  readonly sign: string
  readonly digits: string
  readonly exponent: number
} {
  const sign = text.startsWith('-') ? '-' : ''
  const [number = '', power = '0'] = text.slice(sign.length).split('e')
  const [whole = '', fraction = ''] = number.split('.')
  const all = whole + fraction
  const leading = /^0*/.exec(all)?.[0].length ?? 0
  const digits = all.slice(leading).replace(/(?<!0)0+$/, '')
  if (digits === '') return { sign, digits: '0', exponent: 0 }
  return { sign, digits, exponent: whole.length - 1 - leading + Number(power) }
}

export function formatDuckDBBlob(bytes: Uint8Array): string {
  let text = ''
  for (const byte of bytes) {
    const plain = byte >= 32 && byte <= 126 && !`'"\\`.includes(String.fromCharCode(byte))
    text += plain
      ? String.fromCharCode(byte)
      : `\\x${byte.toString(16).toUpperCase().padStart(2, '0')}`
  }
  return text
}

/** The months, days and microseconds of a canonical INTERVAL. */
export function parseCanonicalInterval(cell: string): readonly [number, number, bigint] {
  const [months = 0n, days = 0n, micros = 0n] = (cell.match(/-?\d+/g) ?? []).map(BigInt)
  return [Number(months), Number(days), micros]
}

function formatDuckDBInterval(cell: string): string {
  const [months, days, micros] = parseCanonicalInterval(cell)
  const parts = [
    ...formatIntervalUnit(Math.trunc(months / 12), 'year'),
    ...formatIntervalUnit(months % 12, 'month'),
    ...formatIntervalUnit(days, 'day'),
  ]
  if (micros !== 0n || parts.length === 0) parts.push(formatIntervalTime(micros))
  return parts.join(' ')
}

/** Example: `-04:05:06.5`, without trailing zeros in the fraction. */
export function formatIntervalTime(micros: bigint): string {
  return (
    (micros < 0n ? '-' : '') + trimFractionZeros(timeText(micros < 0n ? -micros : micros, 'us'))
  )
}

function formatIntervalUnit(count: number, unit: string): readonly string[] {
  return count === 0 ? [] : [`${count} ${unit}${count === 1 || count === -1 ? '' : 's'}`]
}
