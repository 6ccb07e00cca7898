import { assert } from '../../core/errors.js'
import {
  formatDate,
  formatTimestamp,
  formatUtcOffset,
  type TimeResolution,
  timeText,
} from '../text/calendar.js'
import { formatDecimal, formatDouble, formatFloat32 } from '../text/number-text.js'
import type { DuckType } from '../types/duck-type.js'
import { buildCodecTable } from '../types/sql-types.js'

/** DuckDB stores infinity as the largest integer, and -infinity as its negative, one more than the smallest. */
const DATE_INFINITY = 2_147_483_647
const TIMESTAMP_INFINITY = 9_223_372_036_854_775_807n

/** Converts a scalar node-api value to canonical text. A type without a reader is simply stringified. */
export function canonicalizeScalar(value: unknown, type: DuckType): string {
  if (type.id === 'DECIMAL') return formatDecimal(readBigIntField(value, 'value'), type.scale)
  return (SCALARS[type.name] ?? String)(value)
}

type Reader = (value: unknown) => string

const SCALARS = buildCodecTable<Reader>(String, {
  BOOLEAN: String,
  VARCHAR: String,
  JSON: String,
  '"NULL"': String,
  FLOAT: (value) => formatFloat32(value as number),
  DOUBLE: (value) => formatDouble(value as number),
  BLOB: (value) => formatBytesAsHex(readValuePart<Uint8Array>(value, 'bytes')),
  BIT: (value) => formatBitString(readValuePart<Uint8Array>(value, 'data')),
  UUID: (value) => formatStoredUuid(readBigIntField(value, 'hugeint')),
  DATE: (value) => formatDateOrInfinity(readValuePart<number>(value, 'days')),
  TIME: (value) => timeText(readBigIntField(value, 'micros'), 'us'),
  TIME_NS: (value) => timeText(readBigIntField(value, 'nanos'), 'ns'),
  'TIME WITH TIME ZONE': formatTimeWithZone,
  TIMESTAMP: (value) => formatTimestampOrInfinity(value, 'us'),
  TIMESTAMP_S: (value) => formatTimestampOrInfinity(value, 's'),
  TIMESTAMP_MS: (value) => formatTimestampOrInfinity(value, 'ms'),
  TIMESTAMP_NS: (value) => formatTimestampOrInfinity(value, 'ns'),
  'TIMESTAMP WITH TIME ZONE': (value) => formatTimestampOrInfinity(value, 'us', true),
  INTERVAL: (value) =>
    formatCanonicalInterval(
      BigInt(readValuePart<number>(value, 'months')),
      BigInt(readValuePart<number>(value, 'days')),
      readBigIntField(value, 'micros'),
    ),
})

const UNIT_PARTS: Readonly<Record<TimeResolution, string>> = {
  s: 'seconds',
  ms: 'millis',
  us: 'micros',
  ns: 'nanos',
}

function formatTimestampOrInfinity(
  value: unknown,
  resolution: TimeResolution,
  zoned = false,
): string {
  const units = readBigIntField(value, UNIT_PARTS[resolution])
  if (units === TIMESTAMP_INFINITY) return 'infinity'
  if (units === -TIMESTAMP_INFINITY) return '-infinity'
  return formatCanonicalTimestamp(units, resolution, zoned)
}

/** Example: `2024-01-01 00:00:00.000000+00`. ` BC` is always at the end. */
export function formatCanonicalTimestamp(
  units: bigint,
  resolution: TimeResolution,
  zoned: boolean,
): string {
  const text = formatTimestamp(units, resolution)
  if (!zoned) return text
  return text.endsWith(' BC') ? `${text.slice(0, -3)}+00 BC` : `${text}+00`
}

function formatDateOrInfinity(days: number): string {
  if (days === DATE_INFINITY) return 'infinity'
  return days === -DATE_INFINITY ? '-infinity' : formatDate(days)
}

function formatTimeWithZone(value: unknown): string {
  return (
    timeText(readBigIntField(value, 'micros'), 'us') +
    formatUtcOffset(Number(readValuePart<number>(value, 'offset')))
  )
}

export function formatCanonicalInterval(
  months: number | bigint,
  days: number | bigint,
  micros: number | bigint,
): string {
  return `${months} months ${days} days ${micros} microseconds`
}

export function formatBytesAsHex(bytes: Uint8Array): string {
  return `\\x${Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength).toString('hex')}`
}

/** The first byte is the number of padding bits at the start of the second. */
function formatBitString(data: Uint8Array): string {
  const bits = Array.from(data.subarray(1), (byte) => byte.toString(2).padStart(8, '0')).join('')
  return bits.slice(data[0] ?? 0)
}

/** DuckDB stores a UUID as a signed 128-bit integer with its highest bit inverted. */
function formatStoredUuid(stored: bigint): string {
  const hex = (BigInt.asUintN(128, stored) ^ (1n << 127n)).toString(16).padStart(32, '0')
  return hex.replace(/^(.{8})(.{4})(.{4})(.{4})(.{12})$/, '$1-$2-$3-$4-$5')
}

export function readValuePart<T>(value: unknown, name: string): T {
  const part = (value as Record<string, unknown>)[name]
  assert(part !== undefined, `a DuckDB value has no part ${name}`)
  return part as T
}

function readBigIntField(value: unknown, name: string): bigint {
  return BigInt(readValuePart<bigint | number>(value, name))
}
