import { convertCivilDateToDays } from '../text/calendar.js'
import type { PgKind } from '../types/sql-types.js'

/** The reverse of BINARY; undefined if PostgreSQL's binary format cannot hold the value. */
export type BinaryWriter = (canonical: string) => Buffer | undefined

const EPOCH_DAYS = 10_957
const MICROS_PER_DAY = 86_400_000_000n
const INT32_MIN = -0x80000000
const INT32_MAX = 0x7fffffff
/** The ends of the range represent infinity and -infinity. */
const INT64_MAX = 9_223_372_036_854_775_807n

/** A writer for each kind of type that parameters can have. */
export const BINARY_WRITERS: Readonly<Partial<Record<PgKind, BinaryWriter>>> = {
  bool: (text) => Buffer.of(text === 'true' ? 1 : 0),
  bytea: (text) => Buffer.from(text.slice(2), 'hex'),
  text: (text) => Buffer.from(text),
  json: (text) => Buffer.from(text),
  int2: (text) => encodeInteger(text, 2),
  int4: (text) => encodeInteger(text, 4),
  int8: (text) => encodeInteger(text, 8),
  float4: (text) => buildBuffer(4, (buffer) => buffer.writeFloatBE(parseFloatText(text))),
  float8: (text) => buildBuffer(8, (buffer) => buffer.writeDoubleBE(parseFloatText(text))),
  numeric: encodeNumeric,
  date: encodeDate,
  time: (text) => encodeInt64(parseTimeOfDayMicros(text)),
  timetz: encodeTimeWithZone,
  timestamp: encodeTimestamp,
  timestamptz: encodeTimestamp,
  interval: encodeInterval,
  varbit: encodeVarbit,
  uuid: (text) => Buffer.from(text.replaceAll('-', ''), 'hex'),
}

function buildBuffer(size: number, write: (buffer: Buffer) => unknown): Buffer {
  const buffer = Buffer.alloc(size)
  write(buffer)
  return buffer
}

function encodeInteger(text: string, size: 2 | 4 | 8): Buffer | undefined {
  const value = BigInt(text)
  if (BigInt.asIntN(size * 8, value) !== value) return undefined
  return encodeInt64(value).subarray(8 - size)
}

function encodeInt64(value: bigint): Buffer {
  return buildBuffer(8, (buffer) => buffer.writeBigInt64BE(value))
}

const NOT_FINITE: Readonly<Record<string, number>> = {
  nan: Number.NaN,
  inf: Number.POSITIVE_INFINITY,
  '-inf': Number.NEGATIVE_INFINITY,
}

function parseFloatText(text: string): number {
  return NOT_FINITE[text] ?? Number(text)
}

const NEGATIVE = 0x4000
const DIGITS_PER_GROUP = 4

function encodeNumeric(text: string): Buffer {
  const [whole = '', fraction = ''] = text.replace('-', '').split('.')
  const before = splitDigitGroups(whole.padStart(roundUpToDigitGroup(whole.length), '0'))
  const all = [
    ...before,
    ...splitDigitGroups(fraction.padEnd(roundUpToDigitGroup(fraction.length), '0')),
  ]
  const first = all.findIndex((group) => group !== 0)
  const digits = first < 0 ? [] : all.slice(first, all.findLastIndex((group) => group !== 0) + 1)
  return buildBuffer(8 + 2 * digits.length, (buffer) => {
    buffer.writeInt16BE(digits.length)
    buffer.writeInt16BE(first < 0 ? 0 : before.length - 1 - first, 2)
    buffer.writeUInt16BE(text.startsWith('-') ? NEGATIVE : 0, 4)
    buffer.writeInt16BE(fraction.length, 6)
    for (const [at, digit] of digits.entries()) buffer.writeInt16BE(digit, 8 + 2 * at)
  })
}

function roundUpToDigitGroup(length: number): number {
  return Math.ceil(length / DIGITS_PER_GROUP) * DIGITS_PER_GROUP
}

function splitDigitGroups(digits: string): readonly number[] {
  return (digits.match(/.{4}/g) ?? []).map(Number)
}

/** The date at the start of a canonical text, in days since 1970-01-01. */
function parseEpochDays(text: string): number {
  const [, year, month, day] = /^(\d+)-(\d\d)-(\d\d)/.exec(text) ?? []
  const shown = Number(year)
  const isBefore = text.endsWith(' BC')
  return convertCivilDateToDays({
    year: isBefore ? 1 - shown : shown,
    month: Number(month),
    day: Number(day),
  })
}

/** The time of day in a canonical text, in microseconds. The text may have up to six decimal places. */
function parseTimeOfDayMicros(text: string): bigint {
  const [, h = '', m = '', s = '', fraction = ''] =
    /(\d\d):(\d\d):(\d\d)(?:\.(\d{1,6}))?/.exec(text) ?? []
  const seconds = Number(h) * 3600 + Number(m) * 60 + Number(s)
  return BigInt(seconds) * 1_000_000n + BigInt(fraction.padEnd(6, '0'))
}

function encodeDate(text: string): Buffer | undefined {
  if (text.endsWith('infinity')) return encodeInt32(text.startsWith('-') ? INT32_MIN : INT32_MAX)
  const days = parseEpochDays(text) - EPOCH_DAYS
  return days > INT32_MIN && days < INT32_MAX ? encodeInt32(days) : undefined
}

function encodeInt32(value: number): Buffer {
  return buildBuffer(4, (buffer) => buffer.writeInt32BE(value))
}

function encodeTimestamp(text: string): Buffer | undefined {
  if (text.endsWith('infinity'))
    return encodeInt64(text.startsWith('-') ? -INT64_MAX - 1n : INT64_MAX)
  const micros =
    BigInt(parseEpochDays(text) - EPOCH_DAYS) * MICROS_PER_DAY + parseTimeOfDayMicros(text)
  return micros >= -INT64_MAX && micros < INT64_MAX ? encodeInt64(micros) : undefined
}

/** PostgreSQL stores the offset in seconds west of Greenwich; the text gives it east. */
function encodeTimeWithZone(text: string): Buffer {
  const [, sign, h, m, s] = /([+-])(\d\d):(\d\d):(\d\d)$/.exec(text) ?? []
  const east = Number(h) * 3600 + Number(m) * 60 + Number(s)
  const zone = buildBuffer(4, (buffer) => buffer.writeInt32BE(sign === '-' ? east : -east))
  return Buffer.concat([encodeInt64(parseTimeOfDayMicros(text)), zone])
}

function encodeInterval(text: string): Buffer | undefined {
  if (text === 'infinity') return encodeInterval(`${INT32_MAX} ${INT32_MAX} ${INT64_MAX}`)
  if (text === '-infinity') return encodeInterval(`${INT32_MIN} ${INT32_MIN} ${-INT64_MAX - 1n}`)
  const [months = 0n, days = 0n, micros = 0n] = (text.match(/-?\d+/g) ?? []).map(BigInt)
  if ([months, days].some((part) => BigInt.asIntN(32, part) !== part)) return undefined
  if (BigInt.asIntN(64, micros) !== micros) return undefined
  return buildBuffer(16, (buffer) => {
    buffer.writeBigInt64BE(micros)
    buffer.writeInt32BE(Number(days), 8)
    buffer.writeInt32BE(Number(months), 12)
  })
}

function encodeVarbit(text: string): Buffer {
  const bytes = (text.match(/.{1,8}/g) ?? []).map((bits) => Number.parseInt(bits.padEnd(8, '0'), 2))
  return Buffer.concat([
    buildBuffer(4, (buffer) => buffer.writeInt32BE(text.length)),
    Buffer.from(bytes),
  ])
}
