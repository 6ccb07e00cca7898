import { type DuckType, type Field, getBaseTypeName, parseDuckType } from '../types/duck-type.js'
import { formatDuckDBScalar } from './duckdb-scalar-text.js'
import { canonicalizeScalar } from './from-scalar.js'
import { convertWkbToWkt } from './wkt.js'

/**
 * Formats a node-api value as DuckDB 1.5's cast to VARCHAR does in UTC, except that DuckDB prints
 * the largest TIMESTAMPTZ one millisecond late. Appends UNION tags and VARIANT types to `tags` in
 * text order, with `NULL` for a NULL value of those types.
 */
export function formatAsDuckDBText(
  value: unknown,
  type: DuckType | string,
  tags: string[] = [],
): string | null {
  const known = typeof type === 'string' ? parseDuckType(type) : type
  if (value !== null && value !== undefined) return formatNonNullValue(value, known, tags)
  if (known.id === 'UNION' || getBaseTypeName(known) === 'VARIANT') tags.push('NULL')
  return null
}

function formatNonNullValue(value: unknown, type: DuckType, tags: string[]): string {
  switch (type.id) {
    case 'LIST':
    case 'ARRAY': {
      const { items } = value as { readonly items: readonly unknown[] }
      const texts = items.map((item) =>
        quoteNestedTextIfNeeded(formatAsDuckDBText(item, type.child, tags), type.child, 'list'),
      )
      return `[${texts.join(', ')}]`
    }
    case 'MAP': {
      const { entries } = value as { readonly entries: readonly MapEntry[] }
      const pair = (entry: MapEntry) =>
        `${formatNestedValue(entry.key, type.key, tags)}=${formatNestedValue(entry.value, type.value, tags)}`
      return `{${entries.map(pair).join(', ')}}`
    }
    case 'STRUCT':
      return formatStructValue(value, type.fields, tags)
    case 'UNION': {
      const { tag, value: member } = value as { readonly tag: string; readonly value: unknown }
      const memberType = type.fields.find(({ name }) => name === tag)?.type
      tags.push(JSON.stringify(tag))
      return (memberType && formatAsDuckDBText(member, memberType, tags)) ?? 'NULL'
    }
    case 'ENUM':
      return String(value)
    case 'DECIMAL':
      return formatDuckDBScalar(canonicalizeScalar(value, type), type)
    case 'SCALAR':
      return formatOpaqueValue(value, type, tags)
  }
}

interface MapEntry {
  readonly key: unknown
  readonly value: unknown
}

function formatOpaqueValue(value: unknown, type: DuckType, tags: string[]): string {
  switch (getBaseTypeName(type)) {
    case 'VARIANT': {
      // node-api calls the NULL type SQLNULL.
      const { value: inner, type: named = 'VARCHAR' } = value as { value: unknown; type?: unknown }
      const innerType = parseDuckType(String(named).replaceAll(/\bSQLNULL\b/g, '"NULL"'))
      tags.push(innerType.name)
      return formatAsDuckDBText(inner, innerType, tags) ?? 'NULL'
    }
    case 'GEOMETRY':
      return convertWkbToWkt((value as { readonly bytes: Uint8Array }).bytes)
    default:
      return formatDuckDBScalar(canonicalizeScalar(value, type), type)
  }
}

/** The values of a struct in the order of its type. `EngineResult` describes the two forms that a struct can have. */
export function listStructValues(value: unknown, fields: readonly Field[]): readonly unknown[] {
  const { fields: inOrder, entries } = value as {
    readonly fields?: readonly unknown[]
    readonly entries?: Readonly<Record<string, unknown>>
  }
  return inOrder ?? fields.map(({ name }) => entries?.[name])
}

function formatStructValue(value: unknown, fields: readonly Field[], tags: string[]): string {
  const cells = listStructValues(value, fields)
  const texts = fields.map(({ type }, index) => formatNestedValue(cells[index], type, tags))
  if (fields.every(({ name }) => name === '')) return `(${texts.join(', ')})`
  return `{${fields.map(({ name }, at) => `${quoteNestedText(name)}: ${texts[at]}`).join(', ')}}`
}

/** Types that DuckDB never quotes inside nested values. JSON is unquoted only in lists. */
const NEVER_QUOTED = new Set(['LIST', 'ARRAY', 'STRUCT', 'MAP', 'UNION', 'VARIANT'])

/** The text of a value inside of a list or another nested value: NULL, unquoted or quoted. */
export function quoteNestedTextIfNeeded(
  text: string | null,
  type: DuckType,
  inside: 'list' | 'other',
): string {
  if (text === null) return 'NULL'
  const key = getBaseTypeName(type)
  const isBare = NEVER_QUOTED.has(key) || (inside === 'list' && key === 'JSON')
  return !isBare && needsQuotes(text) ? quoteNestedText(text) : text
}

function formatNestedValue(value: unknown, type: DuckType, tags: string[]): string {
  return quoteNestedTextIfNeeded(formatAsDuckDBText(value, type, tags), type, 'other')
}

function needsQuotes(text: string): boolean {
  return /^$|^[ \t-\r]|[ \t-\r]$|[,[\](){}:='"]/.test(text) || /^null$/i.test(text)
}

/** Quotes a text as DuckDB does inside of nested values. */
export function quoteNestedText(text: string): string {
  return `'${text.replace(/['\\]/g, '\\$&')}'`
}
