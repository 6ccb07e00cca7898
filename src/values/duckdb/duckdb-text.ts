import { type DuckType, type Field, parseDuckType, typeKey } from '../../types/duck-type.js'
import { scalarText } from './duckdb-scalar-text.js'
import { fromScalar } from './from-scalar.js'
import { geometryText } from './wkt.js'

/**
 * Formats a node-api value as DuckDB 1.5's cast to VARCHAR does in UTC, except that DuckDB prints
 * the largest TIMESTAMPTZ one millisecond late. Appends UNION tags and VARIANT types to `tags` in
 * text order, with `NULL` for a NULL value of those types.
 */
export function duckdbText(
  value: unknown,
  type: DuckType | string,
  tags: string[] = [],
): string | null {
  const known = typeof type === 'string' ? parseDuckType(type) : type
  if (value !== null && value !== undefined) return textOf(value, known, tags)
  if (known.id === 'UNION' || typeKey(known) === 'VARIANT') tags.push('NULL')
  return null
}

function textOf(value: unknown, type: DuckType, tags: string[]): string {
  switch (type.id) {
    case 'LIST':
    case 'ARRAY': {
      const { items } = value as { readonly items: readonly unknown[] }
      const texts = items.map((item) =>
        nestedText(duckdbText(item, type.child, tags), type.child, 'list'),
      )
      return `[${texts.join(', ')}]`
    }
    case 'MAP': {
      const { entries } = value as { readonly entries: readonly MapEntry[] }
      const pair = (entry: MapEntry) =>
        `${nested(entry.key, type.key, tags)}=${nested(entry.value, type.value, tags)}`
      return `{${entries.map(pair).join(', ')}}`
    }
    case 'STRUCT':
      return structText(value, type.fields, tags)
    case 'UNION': {
      const { tag, value: member } = value as { readonly tag: string; readonly value: unknown }
      const memberType = type.fields.find(({ name }) => name === tag)?.type
      tags.push(JSON.stringify(tag))
      return (memberType && duckdbText(member, memberType, tags)) ?? 'NULL'
    }
    case 'ENUM':
      return String(value)
    case 'DECIMAL':
      return scalarText(fromScalar(value, type), type)
    case 'SCALAR':
      return opaqueText(value, type, tags)
  }
}

interface MapEntry {
  readonly key: unknown
  readonly value: unknown
}

function opaqueText(value: unknown, type: DuckType, tags: string[]): string {
  switch (typeKey(type)) {
    case 'VARIANT': {
      // node-api calls the NULL type SQLNULL.
      const { value: inner, type: named = 'VARCHAR' } = value as { value: unknown; type?: unknown }
      const innerType = parseDuckType(String(named).replaceAll(/\bSQLNULL\b/g, '"NULL"'))
      tags.push(innerType.name)
      return duckdbText(inner, innerType, tags) ?? 'NULL'
    }
    case 'GEOMETRY':
      return geometryText((value as { readonly bytes: Uint8Array }).bytes)
    default:
      return scalarText(fromScalar(value, type), type)
  }
}

/** The values of a struct in the order of its type. `EngineResult` describes the two forms that a struct can have. */
export function structValues(value: unknown, fields: readonly Field[]): readonly unknown[] {
  const { fields: inOrder, entries } = value as {
    readonly fields?: readonly unknown[]
    readonly entries?: Readonly<Record<string, unknown>>
  }
  return inOrder ?? fields.map(({ name }) => entries?.[name])
}

function structText(value: unknown, fields: readonly Field[], tags: string[]): string {
  const cells = structValues(value, fields)
  const texts = fields.map(({ type }, index) => nested(cells[index], type, tags))
  if (fields.every(({ name }) => name === '')) return `(${texts.join(', ')})`
  return `{${fields.map(({ name }, at) => `${quoted(name)}: ${texts[at]}`).join(', ')}}`
}

/** Types that DuckDB never quotes inside nested values. JSON is unquoted only in lists. */
const NEVER_QUOTED = new Set(['LIST', 'ARRAY', 'STRUCT', 'MAP', 'UNION', 'VARIANT'])

/** The text of a value inside of a list or another nested value: NULL, unquoted or quoted. */
export function nestedText(text: string | null, type: DuckType, inside: 'list' | 'other'): string {
  if (text === null) return 'NULL'
  const key = typeKey(type)
  const isBare = NEVER_QUOTED.has(key) || (inside === 'list' && key === 'JSON')
  return !isBare && needsQuotes(text) ? quoted(text) : text
}

function nested(value: unknown, type: DuckType, tags: string[]): string {
  return nestedText(duckdbText(value, type, tags), type, 'other')
}

function needsQuotes(text: string): boolean {
  return /^$|^[ \t-\r]|[ \t-\r]$|[,[\](){}:='"]/.test(text) || /^null$/i.test(text)
}

/** Quotes a text as DuckDB does inside of nested values. */
export function quoted(text: string): string {
  return `'${text.replace(/['\\]/g, '\\$&')}'`
}
