import { COUNTERPARTS, type PgKind } from '../../types/sql-types.js'
import { canonicalTimestamp, intervalText } from '../duckdb/from-scalar.js'
import {
  blobText,
  float32At,
  float64At,
  int16At,
  int32At,
  int64At,
  uint8At,
  uint32At,
  utf8Of,
  uuidAt,
} from '../text/byte-string.js'
import { dateText, offsetText, timeText } from '../text/calendar.js'
import { doubleText, floatText } from '../text/number-text.js'
import { numericText } from './pg-numeric.js'

/** The text of the bytes from `start` to `end`; undefined if they are not a value of this kind. */
export type BinaryDecoder = (cell: string, start: number, end: number) => string | undefined

const INT32_MAX = 0x7fffffff
/** Days from 1970-01-01 to PostgreSQL's epoch, 2000-01-01. */
const EPOCH_DAYS = 10_957
const EPOCH_MICROS = 946_684_800_000_000n
const DAY_MICROS = 86_400_000_000
const JSONB_VERSION = 1
const OFFSET_SECONDS_MAX = 16 * 3600

/** Accepts only values of exactly this number of bytes. */
function sized(size: number, decode: (cell: string, at: number) => string | undefined) {
  return (cell: string, start: number, end: number) =>
    end - start === size ? decode(cell, start) : undefined
}

/**
 * Decoders that produce the canonical text of the closest DuckDB type (see hasSameForm), so that
 * text and binary results compare equal.
 */
export const BINARY: Readonly<Record<PgKind, BinaryDecoder>> = {
  bool: sized(1, (cell, at) => ['false', 'true'][uint8At(cell, at)]),
  bytea: blobText,
  int2: sized(2, (cell, at) => String(int16At(cell, at))),
  int4: sized(4, (cell, at) => String(int32At(cell, at))),
  int8: sized(8, (cell, at) => String(int64At(cell, at))),
  oid: sized(4, (cell, at) => String(uint32At(cell, at))),
  text: utf8Of,
  json: utf8Of,
  jsonb: (cell, start, end) =>
    uint8At(cell, start) === JSONB_VERSION && end > start
      ? utf8Of(cell, start + 1, end)
      : undefined,
  float4: sized(4, (cell, at) => floatText(float32At(cell, at))),
  float8: sized(8, (cell, at) => doubleText(float64At(cell, at))),
  date: sized(4, (cell, at) => dateOf(int32At(cell, at))),
  time: sized(8, (cell, at) => microsOfDay(int64At(cell, at))),
  timetz: sized(12, timeWithZone),
  timestamp: sized(8, (cell, at) => timestampOfMicros(int64At(cell, at), '')),
  timestamptz: sized(8, (cell, at) => timestampOfMicros(int64At(cell, at), '+00')),
  interval: sized(16, intervalOf),
  varbit: bits,
  numeric: numericText,
  uuid: sized(16, uuidAt),
}

/**
 * The DuckDB types, besides a kind's exact counterpart, for which the decoder's output is already
 * canonical.
 */
const MORE_OF_SAME_FORM: Readonly<Partial<Record<PgKind, readonly string[]>>> = {
  int2: ['TINYINT', 'UTINYINT', 'INTEGER', 'BIGINT'],
  int4: ['USMALLINT', 'BIGINT'],
  int8: ['UINTEGER'],
  text: ['JSON'],
  json: ['VARCHAR'],
  jsonb: ['VARCHAR', 'JSON'],
}

/** Whether the decoder's text is canonical for a DuckDB type. For all other types that text is converted again. */
export function hasSameForm(kind: PgKind, name: string): boolean {
  const counterpart = COUNTERPARTS.get(name)
  return (
    (counterpart?.kind === kind && !counterpart.isWider) ||
    !!MORE_OF_SAME_FORM[kind]?.includes(name)
  )
}

function dateOf(days: number): string {
  if (days === INT32_MAX) return 'infinity'
  return days === -INT32_MAX - 1 ? '-infinity' : dateText(days + EPOCH_DAYS)
}

const INT64_MAX = 0x7fffffffffffffffn

function timestampOfMicros(since2000: number | bigint, zone: '' | '+00'): string {
  const micros = BigInt(since2000)
  if (micros === INT64_MAX) return 'infinity'
  if (micros === -INT64_MAX - 1n) return '-infinity'
  return canonicalTimestamp(micros + EPOCH_MICROS, 'us', zone !== '')
}

/** 24:00:00 is allowed; undefined for larger and negative values. */
function microsOfDay(micros: number | bigint): string | undefined {
  return micros < 0 || micros > DAY_MICROS ? undefined : timeText(BigInt(micros), 'us')
}

/**
 * Since PostgreSQL 17, all three parts at their maximum mean infinity, and all three at their
 * minimum mean -infinity.
 */
function intervalOf(cell: string, at: number): string {
  const months = int32At(cell, at + 12)
  const days = int32At(cell, at + 8)
  const micros = int64At(cell, at)
  if (months === INT32_MAX && days === INT32_MAX && BigInt(micros) === INT64_MAX) return 'infinity'
  const least = -INT32_MAX - 1
  if (months === least && days === least && BigInt(micros) === -INT64_MAX - 1n) return '-infinity'
  return intervalText(months, days, micros)
}

/** PostgreSQL stores the offset in seconds west of Greenwich. */
function timeWithZone(cell: string, at: number): string | undefined {
  const time = microsOfDay(int64At(cell, at))
  const west = int32At(cell, at + 8)
  if (time === undefined || Math.abs(west) >= OFFSET_SECONDS_MAX) return undefined
  return time + offsetText(-west)
}

const BITS = Array.from({ length: 256 }, (_, byte) => byte.toString(2).padStart(8, '0'))

/** The number of bits, then the bits from left to right. The unused bits of the last byte are padding. */
function bits(cell: string, start: number, end: number): string | undefined {
  const count = end - start < 4 ? -1 : int32At(cell, start)
  if (count < 0 || end - start !== 4 + Math.ceil(count / 8)) return undefined
  let text = ''
  for (let at = start + 4; at < end; at += 1) text += BITS[uint8At(cell, at)]
  return text.slice(0, count)
}
