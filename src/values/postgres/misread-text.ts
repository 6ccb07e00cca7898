import type { DeclaredType } from '../../core/outcome.js'
import { type DuckType, getBaseTypeName } from '../types/duck-type.js'
import { findPgTypeByOid, OID, type PgKind } from '../types/sql-types.js'
import { checkNodePostgresText, parseWithNodePostgres } from './node-postgres-values.js'
import { type ArrayElement, parseArrayText } from './pg-array-text.js'

/**
 * Describes how a client misreads a text, as in `node-postgres reads null`. Undefined if all
 * clients read it correctly.
 */
export type MisreadCheck = (text: string) => string | undefined

type ColumnType = Extract<DeclaredType, { readonly kind: 'pg' }>

/**
 * Returns the check for a column. Clients choose their parser by the column's OID, so a text is
 * correct if PostgreSQL could have written it or if those parsers read it correctly. node-postgres's
 * own parsers run on other texts. The rules for psycopg 3.3 (C and Python) and psycopg2 2.9 were measured.
 */
export function createMisreadCheck(type: DuckType, from: DeclaredType): MisreadCheck | undefined {
  if (from.kind !== 'pg' || from.format === 'binary') return undefined
  const known = findPgTypeByOid(from.oid)
  if (!known) return undefined
  if (known.isArray)
    return createArrayCheck(from.oid, checkOf(getInnermostElementType(type), known.kind, from))
  return checkOf(type, known.kind, from)
}

function checkOf(type: DuckType, kind: PgKind, column: ColumnType): MisreadCheck | undefined {
  if (kind === 'numeric') return createNumericCheck(column)
  // A JSON value is sent as it was stored, and DuckDB even stores NaN in JSON.
  return getBaseTypeName(type) === 'JSON' ? undefined : CHECKS[kind]
}

function getInnermostElementType(type: DuckType): DuckType {
  return type.id === 'LIST' || type.id === 'ARRAY' ? getInnermostElementType(type.child) : type
}

/**
 * Texts of this length or more are not checked. When memory is short, a regular expression runs out
 * of stack on millions of characters.
 */
const LONG_LENGTH = 10_000

/**
 * Builds a check that accepts texts matching `right`, and very long ones. For any other text it
 * reports `reads`.
 */
function createPatternCheck(right: RegExp, reads: string | MisreadCheck): MisreadCheck {
  return (text) => {
    if (text.length >= LONG_LENGTH || right.test(text)) return undefined
    return typeof reads === 'string' ? reads : reads(text)
  }
}

function createNodePostgresCheck(oid: number): MisreadCheck {
  return (text) => checkNodePostgresText(oid, text)
}

/** Describes a value that node-postgres returns to the application with the server's spelling. */
function describeVerbatim(oid: number, text: string): string | undefined {
  return parseWithNodePostgres(oid, text) === text ? `node-postgres reads '${text}'` : undefined
}

const NO_PSYCOPG = 'psycopg without its C extension cannot read it'

const DATE = String.raw`\d{4,}-\d\d-\d\d`
const CLOCK = String.raw`\d\d:\d\d:\d\d(?:\.\d{1,6})?`
const ZONE = String.raw`[+-]\d\d(?::?\d\d){0,2}`
const INFINITE = '-?infinity'

/** node-postgres accepts a trailing `Z` and too many fractional digits, but psycopg does not. */
function createTimestampCheck(oid: number, zone: string): MisreadCheck {
  const right = new RegExp(`^(?:${DATE} ${CLOCK}${zone}(?: BC)?|${INFINITE})$`)
  return createPatternCheck(right, (text) => checkNodePostgresText(oid, text) ?? NO_PSYCOPG)
}

const integer = createPatternCheck(/^(?:-?[1-9]\d*|0)$/, 'psycopg2 cannot read it')
const float = createPatternCheck(
  /^(?:-?[\d.]+(?:[eE][+-]?\d+)?|-?Infinity|[Nn]a[Nn])$/,
  createNodePostgresCheck(OID.float8),
)

const CHECKS: Readonly<Partial<Record<PgKind, MisreadCheck>>> = {
  bool: createPatternCheck(/^(?:t|f|false)$/, 'psycopg without its C extension reads False'),
  int2: integer,
  int4: integer,
  int8: integer,
  oid: integer,
  float4: float,
  float8: float,
  uuid: createPatternCheck(/^[^A-F]*$/, (text) => describeVerbatim(OID.uuid, text)),
  date: createPatternCheck(
    new RegExp(`^(?:${DATE}(?: BC)?|${INFINITE})$`),
    createNodePostgresCheck(OID.date),
  ),
  time: createPatternCheck(new RegExp(`^${CLOCK}$`), NO_PSYCOPG),
  timetz: createPatternCheck(new RegExp(`^${CLOCK}${ZONE}$`), NO_PSYCOPG),
  timestamp: createTimestampCheck(OID.timestamp, ''),
  timestamptz: createTimestampCheck(OID.timestamptz, ZONE),
  interval: createPatternCheck(
    /^(?:\S+ years? ?)?(?:\S+ mons? ?)?(?:\S+ days? ?)?[-+\d:.]*$/,
    createNodePostgresCheck(OID.interval),
  ),
  json: checkJsonSyntax,
  jsonb: checkJsonSyntax,
}

function checkJsonSyntax(text: string): string | undefined {
  try {
    JSON.parse(text)
    return undefined
  } catch {
    return 'JSON.parse refuses it'
  }
}

const MODIFIER_HEADER = 4

/** If a numeric has a declared precision, PostgreSQL always writes all digits of its scale. */
function createNumericCheck({ oid, modifier }: ColumnType): MisreadCheck {
  const scale = modifier < MODIFIER_HEADER ? undefined : (modifier - MODIFIER_HEADER) & 0x7ff
  const fraction = scale === undefined ? '(?:\\.\\d+)?' : scale === 0 ? '' : `\\.\\d{${scale}}`
  // DuckDB omits the zero before the point if the type has no digit there, and every client reads that.
  const right = new RegExp(`^(?:-?(?=\\.?\\d)\\d*${fraction}|NaN|-?Infinity)$`)
  const wanted =
    scale !== undefined && `PostgreSQL sends ${formatDigitCount(scale)} after the point`
  return createPatternCheck(right, (text) => {
    // In an array, node-postgres converts the elements to numbers.
    const reads = oid === OID.numeric && describeVerbatim(oid, text)
    return [reads, wanted].filter(Boolean).join(', and ') || 'PostgreSQL spells it differently'
  })
}

function formatDigitCount(count: number): string {
  return `${count} digit${count === 1 ? '' : 's'}`
}

const BARE_NULL = /[{,](?!NULL)[Nn][Uu][Ll][Ll](?=[,}])/

/** Clients recognize NULL in an array only in uppercase. */
function createArrayCheck(oid: number, check: MisreadCheck | undefined): MisreadCheck {
  const ofElement = (element: ArrayElement): string | undefined => {
    if (element === null) return undefined
    return typeof element === 'string' ? check?.(element) : firstOf(element)
  }
  const firstOf = (elements: readonly ArrayElement[]) => {
    for (const element of elements) {
      const reads = ofElement(element)
      if (reads !== undefined) return reads
    }
    return undefined
  }
  return (text) => {
    if (!/^(?:\[[-+\d:]+\])*=?\{/.test(text)) return checkNodePostgresText(oid, text)
    if (!text.includes('"') && BARE_NULL.test(text)) return NO_PSYCOPG
    return check && firstOf(parseArrayText(text) ?? [])
  }
}
