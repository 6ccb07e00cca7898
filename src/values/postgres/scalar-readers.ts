import { assert } from '../../core/errors.js'
import { formatBytesAsHex } from '../duckdb/from-scalar.js'
import { formatDouble, formatFloat32 } from '../text/number-text.js'
import { buildCodecTable } from '../types/sql-types.js'
import {
  decodeDate,
  decodeInterval,
  decodeTime,
  decodeTimestamp,
  decodeTimeWithZone,
} from './temporal-text.js'

/** Converts a text to canonical text; returns undefined if it is not a value of the type. */
export type TextReader = (text: string) => string | undefined

/** The reader for a scalar type. It accepts the text of both PostgreSQL and DuckDB. */
export function getScalarReader(name: string): TextReader {
  const reader = SCALARS[name]
  assert(reader, `no text of type ${name} can be read`)
  return reader
}

const matching =
  (pattern: RegExp): TextReader =>
  (text) =>
    pattern.test(text) ? text.toLowerCase() : undefined

const TRUTH: Readonly<Record<string, string>> = {
  t: 'true',
  true: 'true',
  f: 'false',
  false: 'false',
}

/** These patterns repeat no group, because that overflows the stack on texts of several megabytes. */
const hexadecimal = matching(/^\\x[0-9a-f]*$/i)

const asItIs: TextReader = (text) => text

const SCALARS = buildCodecTable<TextReader>(readInteger, {
  BOOLEAN: (text) => TRUTH[text],
  VARCHAR: asItIs,
  JSON: asItIs,
  '"NULL"': asItIs,
  FLOAT: (text) => readFloat(text, formatFloat32),
  DOUBLE: (text) => readFloat(text, formatDouble),
  BLOB: readBlob,
  BIT: (text) => (/^[01]*$/.test(text) ? text : undefined),
  UUID: matching(/^[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}$/i),
  DATE: decodeDate,
  TIME: (text) => decodeTime(text, 'us'),
  TIME_NS: (text) => decodeTime(text, 'ns'),
  'TIME WITH TIME ZONE': decodeTimeWithZone,
  TIMESTAMP: (text) => decodeTimestamp(text, 'us'),
  TIMESTAMP_S: (text) => decodeTimestamp(text, 's'),
  TIMESTAMP_MS: (text) => decodeTimestamp(text, 'ms'),
  TIMESTAMP_NS: (text) => decodeTimestamp(text, 'ns'),
  'TIMESTAMP WITH TIME ZONE': (text) => decodeTimestamp(text, 'us', true),
  INTERVAL: decodeInterval,
})

function readInteger(text: string): string | undefined {
  const sign = text.startsWith('-') ? '-' : ''
  const digits = text.slice(sign.length)
  return digits === '' || /\D/.test(digits)
    ? undefined
    : addSignUnlessZero(sign, trimLeadingZeros(digits))
}

/** Removes leading zeros, but keeps a single 0. */
function trimLeadingZeros(digits: string): string {
  return digits.replace(/^0+/, '') || '0'
}

/** Adds the sign, except to zero. */
function addSignUnlessZero(sign: string, size: string): string {
  return /[1-9]/.test(size) ? sign + size : size
}

/** Reads a decimal and pads it to the scale. Non-zero digits beyond the scale make it invalid. */
export function createDecimalReader(scale: number): TextReader {
  return (text) => {
    const parts = /^(-?)(\d*)(?:\.(\d*))?$/.exec(text)
    if (!parts || !/\d/.test(text)) return undefined
    const [, sign = '', whole = '', fraction = ''] = parts
    if (/[^0]/.test(fraction.slice(scale))) return undefined
    const digits = fraction.slice(0, scale).padEnd(scale, '0')
    const size = trimLeadingZeros(whole) + (scale === 0 ? '' : `.${digits}`)
    return addSignUnlessZero(sign, size)
  }
}

const FLOAT_TEXT = /^[+-]?(?:\d+(?:\.\d*)?|\.\d+)(?:e[+-]?\d+)?$/i

function readBlob(text: string): string | undefined {
  return text.length % 2 === 0 ? hexadecimal(text) : undefined
}

function readFloat(text: string, print: (value: number) => string): string | undefined {
  if (/^[+-]?nan$/i.test(text)) return 'nan'
  const infinite = /^(-?)inf(?:inity)?$/i.exec(text) // Some servers send `+Inf` by mistake; that is not accepted.
  if (infinite) return infinite[1] === '-' ? '-inf' : 'inf'
  return FLOAT_TEXT.test(text) ? print(Number(text)) : undefined
}

const NOT_ASCII = /[^\0-\x7f]/
const NO_ESCAPE = /\\(?!x[0-9A-Fa-f]{2})/

/** Reads DuckDB's text of a BLOB: ASCII characters as they are, every other byte as `\xAA`. */
export function readDuckBlob(text: string): string | undefined {
  if (NOT_ASCII.test(text) || NO_ESCAPE.test(text)) return undefined
  const parts = text.split(/\\x([0-9A-Fa-f]{2})/)
  return formatBytesAsHex(
    Buffer.concat(parts.map((part, i) => Buffer.from(part, i % 2 === 0 ? 'latin1' : 'hex'))),
  )
}
