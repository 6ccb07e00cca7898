import type { MetadataRow } from './catalog.js'
import type { MetadataValue } from './value.js'

/**
 * A scalar DuckLake column type. `ddl` is its type in an inlined table, and `value` returns its
 * n-th value in ascending order.
 */
export interface LakeType {
  readonly name: string
  readonly ddl: string
  /** Whether values sort numerically instead of as text. */
  readonly numeric: boolean
  readonly hasNan: boolean
  /** The values wrap around after this many. Absent if they never do. */
  readonly period?: number
  /** The client writes no statistics for INTERVAL: both counts are 0. */
  readonly uncounted?: true
  readonly statistic: (n: number) => string
  readonly value: (n: number) => MetadataValue
}

const DAY_MS = 86_400_000

function formatNthDate(n: number): string {
  return new Date(Date.UTC(2024, 0, 1) + n * DAY_MS).toISOString().slice(0, 10)
}

function formatNthString(n: number): string {
  return `it's ${String(n).padStart(6, '0')}`
}

function formatNthTime(n: number): string {
  return new Date(n * 1000).toISOString().slice(11, 19)
}

function formatNthTimestamp(n: number): string {
  return `${formatNthDate(n)} 03:04:05`
}

const plain = { numeric: false, hasNan: false }

function defineIntegerType(name: string, ddl: string, period?: number): LakeType {
  const nth = (n: number) => (period === undefined ? n : n % period)
  return {
    name,
    ddl,
    numeric: true,
    hasNan: false,
    ...(period === undefined ? {} : { period }),
    statistic: (n) => String(nth(n)),
    value: (n) => nth(n),
  }
}

/** An integer too large for a JavaScript number. Its values end at the largest one of the type. */
function defineWideIntegerType(name: string, ddl: string, largest: bigint): LakeType {
  const spell = (n: number) => String(largest - BigInt(WIDE_PERIOD - 1) + BigInt(n % WIDE_PERIOD))
  return {
    name,
    ddl,
    numeric: true,
    hasNan: false,
    period: WIDE_PERIOD,
    statistic: spell,
    value: (n) => ({ form: 'plain', type: ddl, text: spell(n) }),
  }
}

const WIDE_PERIOD = 1_000_000

/** A type whose values are written as `CAST('text' AS TYPE)`. */
function defineCastType(name: string, ddl: string, spell: (n: number) => string): LakeType {
  return {
    name,
    ddl,
    ...plain,
    statistic: spell,
    value: (n) => ({ form: 'cast', type: ddl, text: spell(n) }),
  }
}

const NOT_FINITE = ['nan', 'inf', '-inf', '-0.0'] as const

/** One in five values of a floating-point column is NaN, infinite or negative zero. */
function defineFloatType(name: string, ddl: string): LakeType {
  return {
    name,
    ddl,
    numeric: true,
    hasNan: true,
    statistic: (n) => `${n}.5`,
    value: (n) => {
      const odd = NOT_FINITE[Math.floor(n / 5) % NOT_FINITE.length] ?? 'nan'
      return n % 5 === 4 ? { form: 'cast', type: ddl, text: odd } : n + 0.5
    },
  }
}

/** Bytes with a NUL in the middle. The client escapes every byte that is not a plain letter. */
function formatNthBlob(n: number): string {
  return `\\x${String(10 + (n % 90))}\\x00\\xFF`
}

/**
 * JSON texts of equal length, so that they sort like their numbers. The offset replaces zero
 * padding, which JSON does not allow.
 */
function formatNthJsonObject(n: number): string {
  return `{"a":${10_000_000 + n}}`
}

export const LAKE_TYPES: readonly LakeType[] = [
  defineIntegerType('int32', 'INTEGER'),
  defineIntegerType('int64', 'BIGINT'),
  { name: 'varchar', ddl: 'VARCHAR', ...plain, statistic: formatNthString, value: formatNthString },
  defineFloatType('float64', 'DOUBLE'),
  defineCastType('date', 'DATE', formatNthDate),
  defineCastType('timestamp', 'TIMESTAMP', (n) => `${formatNthTimestamp(n)}.000678`),
  {
    name: 'decimal(18,3)',
    ddl: 'DECIMAL(18,3)',
    numeric: true,
    hasNan: false,
    statistic: (n) => `${n}.250`,
    value: (n) => ({ form: 'plain', type: 'DECIMAL(18,3)', text: `${n}.250` }),
  },
  defineWideIntegerType('uint64', 'UBIGINT', 2n ** 64n - 1n),
  {
    name: 'boolean',
    ddl: 'BOOLEAN',
    ...plain,
    period: 2,
    statistic: (n) => String(n % 2),
    value: (n) => n % 2 === 1,
  },
  defineIntegerType('int8', 'TINYINT', 100),
  defineIntegerType('int16', 'SMALLINT', 10_000),
  defineIntegerType('uint8', 'UTINYINT', 200),
  defineIntegerType('uint16', 'USMALLINT', 60_000),
  defineIntegerType('uint32', 'UINTEGER'),
  defineWideIntegerType('int128', 'HUGEINT', 2n ** 127n - 1n),
  defineWideIntegerType('uint128', 'UHUGEINT', 2n ** 128n - 1n),
  defineFloatType('float32', 'FLOAT'),
  {
    ...defineCastType('blob', 'BLOB', formatNthBlob),
    period: 90,
    statistic: (n) => `${String(10 + (n % 90))}00FF`,
  },
  { ...defineCastType('time', 'TIME', formatNthTime), period: 86_400 },
  defineCastType('timestamptz', 'TIMESTAMP WITH TIME ZONE', (n) => `${formatNthTimestamp(n)}+00`),
  defineCastType('timestamp_s', 'TIMESTAMP_S', formatNthTimestamp),
  defineCastType('timestamp_ms', 'TIMESTAMP_MS', (n) => `${formatNthTimestamp(n)}.678`),
  defineCastType('timestamp_ns', 'TIMESTAMP_NS', (n) => `${formatNthTimestamp(n)}.678901234`),
  {
    ...defineCastType(
      'interval',
      'INTERVAL',
      (n) => `${n % 7} months ${n % 3} days ${n} microseconds`,
    ),
    uncounted: true,
  },
  {
    ...defineCastType(
      'uuid',
      'UUID',
      (n) => `00000000-0000-0000-0000-${String(n).padStart(12, '0')}`,
    ),
  },
  {
    name: 'json',
    ddl: 'JSON',
    ...plain,
    statistic: formatNthJsonObject,
    value: formatNthJsonObject,
  },
]

const BY_NAME = new Map(LAKE_TYPES.map((type) => [type.name, type]))

/**
 * Looks up a type by its name in ducklake_column. Undefined for VARIANT and for nested types, which
 * have no statistics of their own.
 */
export function findLakeType(name: string): LakeType | undefined {
  return BY_NAME.get(name)
}

export function computeMinMaxBounds(type: LakeType, n: number, m: number): MetadataRow {
  const { period } = type
  const whole = period !== undefined && (m - n >= period || n % period > m % period)
  const [from, to] = whole ? [0, period - 1] : [n, m]
  return { min_value: type.statistic(from), max_value: type.statistic(to) }
}

/**
 * Merges the bounds of several statistics rows. The result is NULL if any row has a NaN, or has
 * values but no bounds.
 */
export function mergeMinMaxBounds(type: LakeType, stats: readonly MetadataRow[]): MetadataRow {
  const filled = stats.filter((row) => row.value_count !== 0)
  const isKnown =
    filled.length > 0 &&
    stats.every((row) => row.contains_nan !== true) &&
    filled.every((row) => typeof row.min_value === 'string')
  if (!isKnown) return { min_value: null, max_value: null }
  const sorted = (bound: string) =>
    filled.map((row) => String(row[bound])).sort((a, b) => (isBefore(type, a, b) ? -1 : 1))
  return {
    min_value: sorted('min_value')[0] ?? null,
    max_value: sorted('max_value').at(-1) ?? null,
  }
}

function isBefore(type: LakeType, a: string, b: string): boolean {
  if (!type.numeric) return a < b
  return WHOLE.test(a) && WHOLE.test(b) ? BigInt(a) < BigInt(b) : Number(a) < Number(b)
}

const WHOLE = /^-?\d+$/
