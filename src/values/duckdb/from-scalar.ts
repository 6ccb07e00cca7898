import { assert } from '../../model/errors.js'
import type { DuckType } from '../../types/duck-type.js'
import { codecs } from '../../types/sql-types.js'
import {
  dateText,
  offsetText,
  type TimeResolution,
  timestampText,
  timeText,
} from '../text/calendar.js'
import { decimalText, doubleText, floatText } from '../text/number-text.js'

/** DuckDB stores infinity as the largest integer, and -infinity as its negative, one more than the smallest. */
const DATE_INFINITY = 2_147_483_647
const TIMESTAMP_INFINITY = 9_223_372_036_854_775_807n

/** Converts a scalar node-api value to canonical text. A type without a reader is simply stringified. */
export function fromScalar(value: unknown, type: DuckType): string {
  if (type.id === 'DECIMAL') return decimalText(bigintOf(value, 'value'), type.scale)
  return (SCALARS[type.name] ?? String)(value)
}

type Reader = (value: unknown) => string

const SCALARS = codecs<Reader>(String, {
  BOOLEAN: String,
  VARCHAR: String,
  JSON: String,
  '"NULL"': String,
  FLOAT: (value) => floatText(value as number),
  DOUBLE: (value) => doubleText(value as number),
  BLOB: (value) => hexText(readValuePart<Uint8Array>(value, 'bytes')),
  BIT: (value) => bitText(readValuePart<Uint8Array>(value, 'data')),
  UUID: (value) => uuidText(bigintOf(value, 'hugeint')),
  DATE: (value) => dateOrInfinity(readValuePart<number>(value, 'days')),
  TIME: (value) => timeText(bigintOf(value, 'micros'), 'us'),
  TIME_NS: (value) => timeText(bigintOf(value, 'nanos'), 'ns'),
  'TIME WITH TIME ZONE': timeWithZone,
  TIMESTAMP: (value) => timestampOrInfinity(value, 'us'),
  TIMESTAMP_S: (value) => timestampOrInfinity(value, 's'),
  TIMESTAMP_MS: (value) => timestampOrInfinity(value, 'ms'),
  TIMESTAMP_NS: (value) => timestampOrInfinity(value, 'ns'),
  'TIMESTAMP WITH TIME ZONE': (value) => timestampOrInfinity(value, 'us', true),
  INTERVAL: (value) =>
    intervalText(
      BigInt(readValuePart<number>(value, 'months')),
      BigInt(readValuePart<number>(value, 'days')),
      bigintOf(value, 'micros'),
    ),
})

const UNIT_PARTS: Readonly<Record<TimeResolution, string>> = {
  s: 'seconds',
  ms: 'millis',
  us: 'micros',
  ns: 'nanos',
}

function timestampOrInfinity(value: unknown, resolution: TimeResolution, zoned = false): string {
  const units = bigintOf(value, UNIT_PARTS[resolution])
  if (units === TIMESTAMP_INFINITY) return 'infinity'
  if (units === -TIMESTAMP_INFINITY) return '-infinity'
  return canonicalTimestamp(units, resolution, zoned)
}

/** Example: `2024-01-01 00:00:00.000000+00`. ` BC` is always at the end. */
export function canonicalTimestamp(
  units: bigint,
  resolution: TimeResolution,
  zoned: boolean,
): string {
  const text = timestampText(units, resolution)
  if (!zoned) return text
  return text.endsWith(' BC') ? `${text.slice(0, -3)}+00 BC` : `${text}+00`
}

function dateOrInfinity(days: number): string {
  if (days === DATE_INFINITY) return 'infinity'
  return days === -DATE_INFINITY ? '-infinity' : dateText(days)
}

function timeWithZone(value: unknown): string {
  return (
    timeText(bigintOf(value, 'micros'), 'us') +
    offsetText(Number(readValuePart<number>(value, 'offset')))
  )
}

export function intervalText(
  months: number | bigint,
  days: number | bigint,
  micros: number | bigint,
): string {
  return `${months} months ${days} days ${micros} microseconds`
}

export function hexText(bytes: Uint8Array): string {
  return `\\x${Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength).toString('hex')}`
}

/** The first byte is the number of padding bits at the start of the second. */
function bitText(data: Uint8Array): string {
  const bits = Array.from(data.subarray(1), (byte) => byte.toString(2).padStart(8, '0')).join('')
  return bits.slice(data[0] ?? 0)
}

/** DuckDB stores a UUID as a signed 128-bit integer with its highest bit inverted. */
function uuidText(stored: bigint): string {
  const hex = (BigInt.asUintN(128, stored) ^ (1n << 127n)).toString(16).padStart(32, '0')
  return hex.replace(/^(.{8})(.{4})(.{4})(.{4})(.{12})$/, '$1-$2-$3-$4-$5')
}

export function readValuePart<T>(value: unknown, name: string): T {
  const part = (value as Record<string, unknown>)[name]
  assert(part !== undefined, `a DuckDB value has no part ${name}`)
  return part as T
}

function bigintOf(value: unknown, name: string): bigint {
  return BigInt(readValuePart<bigint | number>(value, name))
}
