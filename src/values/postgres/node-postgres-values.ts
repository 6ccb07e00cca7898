import { createRequire } from 'node:module'
import { timeText } from '../text/calendar.js'
import { findPgTypeByOid, OID, type PgKind } from '../types/sql-types.js'
import { type ArrayElement, formatPgArray, parseArrayText } from './pg-array-text.js'
import { DecodeError, wireCanonical } from './wire-canonical.js'

interface TypeParsers {
  getTypeParser(oid: number): (text: string) => unknown
}

let parsers: TypeParsers | undefined

const BYTEA_ARRAY = 1001
const TEXT_ARRAY = 1009

/** The types whose parser never returns for some texts. Parse them only with `parseWithNodePostgres`. */
export const GUARDED_OIDS: readonly number[] = [OID.bytea, BYTEA_ARRAY]

/**
 * Parses a text with node-postgres's default parser for the OID. Throws if that parser does, or if
 * it would never return.
 */
export function parseWithNodePostgres(oid: number, text: string): unknown {
  parsers ??= new (createRequire(import.meta.url)('pg/lib/type-overrides.js'))() as TypeParsers
  if (GUARDED_OIDS.includes(oid)) {
    const parsed = oid === BYTEA_ARRAY ? parsers.getTypeParser(TEXT_ARRAY)(text) : text
    if ([parsed].flat(Number.POSITIVE_INFINITY).some(hasStrayBackslash))
      throw new Error('an endless loop on a backslash in a bytea value')
  }
  return parsers.getTypeParser(oid)(text)
}

/** In bytea's escape format, a backslash must precede another one or three octal digits. DuckDB writes `a\x00`. */
function hasStrayBackslash(text: unknown): boolean {
  if (typeof text !== 'string' || text.startsWith('\\x')) return false
  return text.replaceAll(/\\\\|\\[0-7]{3}/g, '').includes('\\')
}

/**
 * Checks the value that node-postgres returned for a text. The value is correct if node-postgres
 * returns the same for PostgreSQL's spelling, which allows for what it always loses, such as the
 * microseconds of a Date. Returns a note such as `node-postgres reads null` for any other value.
 */
export function checkNodePostgresValue(
  oid: number,
  text: string,
  value: unknown,
): string | undefined {
  const type = findPgTypeByOid(oid)
  if (!type) return undefined
  const respelled = type.isArray ? respellArray(text, type.kind) : respell(text, type.kind)
  const isLost = value === null && type.kind !== 'json' && type.kind !== 'jsonb'
  const isCorrect =
    respelled !== undefined &&
    !isLost &&
    toComparable(value) === toComparable(parseWithNodePostgres(oid, respelled))
  return isCorrect ? undefined : `node-postgres reads ${describeValue(value)}`
}

/** Runs node-postgres's parser on a text and checks the result with `checkNodePostgresValue`. */
export function checkNodePostgresText(oid: number, text: string): string | undefined {
  try {
    return checkNodePostgresValue(oid, text, parseWithNodePostgres(oid, text))
  } catch {
    return 'node-postgres cannot read it'
  }
}

/** The types that node-postgres converts. It returns the others as text, or parses them as JSON. */
const SPELLINGS: Readonly<Partial<Record<PgKind, (canonical: string) => string>>> = {
  bool: (canonical) => canonical.slice(0, 1),
  float4: spellFloat,
  float8: spellFloat,
  date: String,
  timestamp: String,
  timestamptz: String,
  interval: spellInterval,
  bytea: String,
}

/** Rewrites a value in PostgreSQL's format. Invalid text is kept, because the comparison reports it. */
function respell(text: string, kind: PgKind): string {
  const spell = SPELLINGS[kind]
  if (!spell) return text
  try {
    return spell(wireCanonical(text, { kind: 'pg', oid: OID[kind], modifier: -1 }) ?? text)
  } catch (error) {
    if (error instanceof DecodeError) return text
    throw error
  }
}

/** Undefined if the text is not an array. */
function respellArray(text: string, kind: PgKind): string | undefined {
  const respellElement = (element: ArrayElement): ArrayElement => {
    if (element === null) return null
    return typeof element === 'string' ? respell(element, kind) : element.map(respellElement)
  }
  const elements = parseArrayText(text)
  return elements && formatPgArray(elements.map(respellElement))
}

function spellFloat(canonical: string): string {
  return canonical.replace('inf', 'Infinity').replace('nan', 'NaN')
}

function spellInterval(canonical: string): string {
  const parts = /^(\S+) months (\S+) days (-?)(\d+) microseconds$/.exec(canonical)
  if (!parts) return canonical
  const [, months, days, sign, microseconds = '0'] = parts
  return `${months} mons ${days} days ${sign}${timeText(BigInt(microseconds), 'us')}`
}

type Interval = Readonly<
  Partial<Record<'years' | 'months' | 'days' | 'hours' | 'minutes' | 'seconds', number>>
>

/** A text that is equal for equal values. An interval of 14 months equals one of 1 year and 2 months. */
function toComparable(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(toComparable).join()}]`
  if (!isInterval(value)) return formatValue(value)
  const { years = 0, months = 0, days = 0, hours = 0, minutes = 0, seconds = 0, ...rest } = value
  return JSON.stringify([12 * years + months, days, 60 * hours + minutes, seconds, rest])
}

function isInterval(value: unknown): value is Interval {
  return (
    value instanceof Object && Object.getPrototypeOf(value).constructor.name === 'PostgresInterval'
  )
}

function formatValue(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(formatValue).join(', ')}]`
  if (value instanceof Date) return value.toJSON() ?? 'an invalid Date'
  if (Buffer.isBuffer(value)) return `the bytes ${value.toString('hex')}`
  if (typeof value === 'string') return `'${value}'`
  if (typeof value === 'number') return Object.is(value, -0) ? '-0' : String(value)
  return JSON.stringify(value)
}

const DESCRIPTION_LENGTH_MAX = 60

/** The note appears in parentheses in a marked cell, so it must not contain any. */
function describeValue(value: unknown): string {
  if (Array.isArray(value) && value.length === 0) return 'an empty list'
  const text = formatValue(value).replaceAll('(', '[').replaceAll(')', ']')
  return text.length > DESCRIPTION_LENGTH_MAX ? `${text.slice(0, DESCRIPTION_LENGTH_MAX)}...` : text
}
