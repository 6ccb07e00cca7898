import type { TypeName } from 'libpg-query'
import { createLookupTable } from '../../../core/word-table.js'
import { findClosingBracket } from '../../../sql/brackets.js'
import { SCALAR_SPELLINGS } from '../../../values/types/sql-types.js'
import { extractNameParts } from './names.js'
import type { Range, Source } from './source.js'

/** PostgreSQL types that DuckDB also has, under the names that PostgreSQL's parser reports. */
const SHARED_TYPES: ReadonlySet<string> = new Set([
  ...['int2', 'int4', 'int8', 'float4', 'float8', 'bool', 'text', 'varchar', 'bpchar', 'char'],
  ...['bytea', 'uuid', 'json', 'date', 'time', 'timetz', 'timestamp', 'timestamptz', 'interval'],
  // DuckDB's aliases, in case a user has appended DuckDB SQL to a dump.
  ...[
    'datetime',
    'string',
    'long',
    'short',
    'int1',
    'int16',
    'int32',
    'int64',
    'int128',
    'varbinary',
  ],
  ...SCALAR_SPELLINGS.map((name) => name.toLowerCase()),
])
/** Types for which DuckDB accepts no precision. */
const WITHOUT_PRECISION = createLookupTable<string>({
  time: 'time',
  timetz: 'time with time zone',
  timestamptz: 'timestamp with time zone',
  interval: 'interval',
})
const RENAMED = createLookupTable<string>({
  jsonb: 'json',
  oid: 'bigint',
  serial2: 'smallint',
  serial4: 'integer',
  serial8: 'bigint',
  smallserial: 'smallint',
  serial: 'integer',
  bigserial: 'bigint',
})
/** Types that always become text. If the input is known to be for PostgreSQL, all unknown types do too. */
const ONLY_POSTGRES =
  /^(?:inet|cidr|macaddr8?|money|xml|name|ts(?:vector|query|range)|tstzrange|(?:int[48]|num|date)range|\w+multirange|point|line|lseg|box|path|polygon|circle|pg_lsn|citext|hstore|ltree|varbit)$/
const TYPE_NAME_SUFFIXES = createLookupTable<readonly string[]>({
  DOUBLE: ['PRECISION'],
  NATIONAL: ['CHARACTER', 'CHAR', 'VARYING'],
  CHARACTER: ['VARYING'],
  CHAR: ['VARYING'],
  NCHAR: ['VARYING'],
  BIT: ['VARYING'],
  TIME: ['WITH', 'WITHOUT', 'TIME', 'ZONE'],
  TIMESTAMP: ['WITH', 'WITHOUT', 'TIME', 'ZONE'],
  INTERVAL: ['YEAR', 'MONTH', 'DAY', 'HOUR', 'MINUTE', 'SECOND', 'TO'],
})
const PRECISION_MAX = 38
/** Replaces a bare `numeric`, which is unbounded in PostgreSQL but has a scale of 3 in DuckDB. */
const UNBOUNDED_NUMERIC = 'numeric(38,10)'

export interface EnumType {
  /** The name that is sent. DuckDB cannot alter a type, so each version has its own. */
  readonly written: string
  readonly labels: readonly string[]
}

/** Tracks the types that an input defines, and the types that were substituted. */
export class Types {
  /** The substitute for each domain and composite type. */
  private readonly substitutes = new Map<string, string>()
  /** The current version of each enum, by its name in the input. */
  readonly enums = new Map<string, EnumType>()
  readonly changed = new Map<string, string>()

  constructor(readonly isPostgres: boolean) {}

  define(names: readonly string[], becomes: string): void {
    this.substitutes.set(normalizeTypeName(names), becomes)
  }

  /** Whether the type is a domain or composite type that has been replaced by a substitute. */
  isOther(name: string): boolean {
    return this.substitutes.get(name) !== undefined
  }

  /** Rewrites a type name to one that both dialects have. */
  edit(source: Source, type: TypeName): void {
    const version = this.enums.get(normalizeTypeName(extractNameParts(type.names)))?.written
    const text = version ?? this.findSubstitute(type)
    if (text === undefined) return
    const range = findTypeNameRange(source, type)
    // In `INTERVAL '1' DAY`, the modifier follows the value.
    if (text === 'interval' && range.to === range.from + 1) return
    const { sql: written } = source.written(range)
    if (!version && !/serial/i.test(written)) this.changed.set(written.toLowerCase(), text)
    source.replace(range, text)
  }

  written(source: Source, type: TypeName): string {
    return source.written(findTypeNameRange(source, type)).sql
  }

  /** Returns a substitute that both dialects have, or undefined if none is needed. */
  private findSubstitute({ names, typmods = [] }: TypeName): string | undefined {
    const parts = extractNameParts(names)
    const key = normalizeTypeName(parts)
    if (this.substitutes.has(key)) return this.substitutes.get(key)
    const name = parts.at(-1) ?? ''
    if (name === 'numeric') return this.numeric(typmods.map(readTypeModifier))
    // With up to three digits, DuckDB would choose TIMESTAMP_S or TIMESTAMP_MS, which PostgreSQL does not have.
    if (name === 'timestamp' && this.isPostgres && typmods.length > 0) return name
    if (SHARED_TYPES.has(name)) return typmods.length > 0 ? WITHOUT_PRECISION[name] : undefined
    if (RENAMED[name]) return RENAMED[name]
    return this.isPostgres || ONLY_POSTGRES.test(name) ? 'text' : undefined
  }

  private numeric([digits, scale = 0]: readonly number[]): string | undefined {
    if (digits === undefined) return this.isPostgres ? UNBOUNDED_NUMERIC : undefined
    if (digits <= PRECISION_MAX && scale >= 0 && scale <= digits) return undefined
    return `numeric(${PRECISION_MAX},${Math.min(Math.max(scale, 0), PRECISION_MAX)})`
  }
}

/** Returns the token range of a type name, without array brackets. */
function findTypeNameRange(source: Source, { location }: TypeName): Range {
  const from = source.at(location)
  const further = TYPE_NAME_SUFFIXES[source.word(from)] ?? []
  let to = source.nameEnd(from)
  while (source.word(to) === '(' || further.includes(source.word(to)))
    to = source.word(to) === '(' ? findClosingBracket(source.tokens, to) + 1 : to + 1
  return { from, to }
}

/** Returns the token index after a type name and its array brackets. */
export function findTypeEnd(source: Source, type: TypeName): number {
  let { to } = findTypeNameRange(source, type)
  while (/^(?:ARRAY|\[)$/.test(source.word(to)))
    to = source.word(to) === '[' ? findClosingBracket(source.tokens, to) + 1 : to + 1
  return to
}

/** `public.mood` and `mood` are one type. */
export function normalizeTypeName(parts: readonly string[]): string {
  return parts.filter((part, at) => at === parts.length - 1 || part !== 'public').join('.')
}

function readTypeModifier(modifier: object): number {
  const found = /"ival":(-?\d+)/.exec(JSON.stringify(modifier))?.[1]
  return Number(found ?? 0)
}
