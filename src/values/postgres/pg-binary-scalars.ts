import { formatCanonicalInterval, formatCanonicalTimestamp } from '../duckdb/from-scalar.js'
import {
  decodeUtf8ByteString,
  formatBlob,
  readFloat32At,
  readFloat64At,
  readInt16At,
  readInt32At,
  readInt64At,
  readUint8At,
  readUint32At,
  readUuidAt,
} from '../text/byte-string.js'
import { formatDate, formatUtcOffset, timeText } from '../text/calendar.js'
import { formatDouble, formatFloat32 } from '../text/number-text.js'
import { COUNTERPARTS, type PgKind } from '../types/sql-types.js'
import { decodeBinaryNumeric } from './pg-numeric.js'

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
function createFixedSizeDecoder(
  size: number,
  decode: (cell: string, at: number) => string | undefined,
) {
  return (cell: string, start: number, end: number) =>
    end - start === size ? decode(cell, start) : undefined
}

/**
 * Decoders that produce the canonical text of the closest DuckDB type (see hasSameForm), so that
 * text and binary results compare equal.
 */
export const BINARY: Readonly<Record<PgKind, BinaryDecoder>> = {
  bool: createFixedSizeDecoder(1, (cell, at) => ['false', 'true'][readUint8At(cell, at)]),
  bytea: formatBlob,
  int2: createFixedSizeDecoder(2, (cell, at) => String(readInt16At(cell, at))),
  int4: createFixedSizeDecoder(4, (cell, at) => String(readInt32At(cell, at))),
  int8: createFixedSizeDecoder(8, (cell, at) => String(readInt64At(cell, at))),
  oid: createFixedSizeDecoder(4, (cell, at) => String(readUint32At(cell, at))),
  text: decodeUtf8ByteString,
  json: decodeUtf8ByteString,
  jsonb: (cell, start, end) =>
    readUint8At(cell, start) === JSONB_VERSION && end > start
      ? decodeUtf8ByteString(cell, start + 1, end)
      : undefined,
  float4: createFixedSizeDecoder(4, (cell, at) => formatFloat32(readFloat32At(cell, at))),
  float8: createFixedSizeDecoder(8, (cell, at) => formatDouble(readFloat64At(cell, at))),
  date: createFixedSizeDecoder(4, (cell, at) => formatPgDate(readInt32At(cell, at))),
  time: createFixedSizeDecoder(8, (cell, at) => formatTimeOfDay(readInt64At(cell, at))),
  timetz: createFixedSizeDecoder(12, decodeTimeWithZone),
  timestamp: createFixedSizeDecoder(8, (cell, at) => formatPgTimestamp(readInt64At(cell, at), '')),
  timestamptz: createFixedSizeDecoder(8, (cell, at) =>
    formatPgTimestamp(readInt64At(cell, at), '+00'),
  ),
  interval: createFixedSizeDecoder(16, decodeInterval),
  varbit: decodeBitString,
  numeric: decodeBinaryNumeric,
  uuid: createFixedSizeDecoder(16, readUuidAt),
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

function formatPgDate(days: number): string {
  if (days === INT32_MAX) return 'infinity'
  return days === -INT32_MAX - 1 ? '-infinity' : formatDate(days + EPOCH_DAYS)
}

const INT64_MAX = 0x7fffffffffffffffn

function formatPgTimestamp(since2000: number | bigint, zone: '' | '+00'): string {
  const micros = BigInt(since2000)
  if (micros === INT64_MAX) return 'infinity'
  if (micros === -INT64_MAX - 1n) return '-infinity'
  return formatCanonicalTimestamp(micros + EPOCH_MICROS, 'us', zone !== '')
}

/** 24:00:00 is allowed; undefined for larger and negative values. */
function formatTimeOfDay(micros: number | bigint): string | undefined {
  return micros < 0 || micros > DAY_MICROS ? undefined : timeText(BigInt(micros), 'us')
}

/**
 * Since PostgreSQL 17, all three parts at their maximum mean infinity, and all three at their
 * minimum mean -infinity.
 */
function decodeInterval(cell: string, at: number): string {
  const months = readInt32At(cell, at + 12)
  const days = readInt32At(cell, at + 8)
  const micros = readInt64At(cell, at)
  if (months === INT32_MAX && days === INT32_MAX && BigInt(micros) === INT64_MAX) return 'infinity'
  const least = -INT32_MAX - 1
  if (months === least && days === least && BigInt(micros) === -INT64_MAX - 1n) return '-infinity'
  return formatCanonicalInterval(months, days, micros)
}

/** PostgreSQL stores the offset in seconds west of Greenwich. */
function decodeTimeWithZone(cell: string, at: number): string | undefined {
  const time = formatTimeOfDay(readInt64At(cell, at))
  const west = readInt32At(cell, at + 8)
  if (time === undefined || Math.abs(west) >= OFFSET_SECONDS_MAX) return undefined
  return time + formatUtcOffset(-west)
}

const BITS = Array.from({ length: 256 }, (_, byte) => byte.toString(2).padStart(8, '0'))

/** The number of bits, then the bits from left to right. The unused bits of the last byte are padding. */
function decodeBitString(cell: string, start: number, end: number): string | undefined {
  const count = end - start < 4 ? -1 : readInt32At(cell, start)
  if (count < 0 || end - start !== 4 + Math.ceil(count / 8)) return undefined
  let text = ''
  for (let at = start + 4; at < end; at += 1) text += BITS[readUint8At(cell, at)]
  return text.slice(0, count)
}
