import {
  type DuckType,
  formatTextLiteral,
  getBaseTypeName,
  getPgKindOfSharedType,
} from '../../../src/building-blocks.js'

/**
 * Text that DuckDB casts to the type, the elements of a list, or a SQL expression for a value
 * without a text form.
 */
export type ProbeValue = null | string | readonly ProbeValue[] | { readonly sql: string }

export type SqlDialect = 'duckdb' | 'postgres'

const POSTGRES_NAMES: Readonly<Record<string, string>> = {
  BLOB: 'BYTEA',
  BIT: 'BIT VARYING',
  FLOAT: 'REAL',
  DOUBLE: 'DOUBLE PRECISION',
}

export function formatTypedLiteral(value: ProbeValue, type: DuckType, dialect: SqlDialect): string {
  const name = formatCastType(type, dialect)
  if (name !== undefined) return `CAST(${formatValueExpression(value, type, dialect)} AS ${name})`
  if (value !== null || type.id !== 'STRUCT') return formatValueExpression(value, type, dialect)
  const fields = type.fields.map((field) => formatTypedLiteral(null, field.type, dialect))
  return `CASE WHEN false THEN row(${fields.join(', ')}) END`
}

function formatValueExpression(value: ProbeValue, type: DuckType, dialect: SqlDialect): string {
  if (value === null) return 'NULL'
  if (typeof value === 'string')
    return formatTextLiteral(convertTextToDialect(value, type, dialect))
  if ('sql' in value) return value.sql
  const child = getElementType(type)
  return `ARRAY[${value.map((item) => formatTypedLiteral(item, child, dialect)).join(', ')}]`
}

function getElementType(type: DuckType): DuckType {
  return type.id === 'LIST' || type.id === 'ARRAY' ? type.child : type
}

/**
 * Returns the type's name for a CAST. Undefined if it has none, such as a DuckDB struct with
 * unnamed fields.
 */
export function formatCastType(type: DuckType, dialect: SqlDialect): string | undefined {
  if (type.id === 'LIST' || type.id === 'ARRAY') {
    const child = formatCastType(type.child, dialect)
    if (dialect === 'duckdb') return child && type.name
    return type.child.id === 'LIST' ? undefined : child && `${child}[]`
  }
  if (dialect === 'duckdb') {
    const isUnnamed = type.id === 'STRUCT' && type.fields.some(({ name }) => name === '')
    return isUnnamed ? undefined : type.name
  }
  const key = getBaseTypeName(type)
  return POSTGRES_NAMES[key] ?? (getPgKindOfSharedType(key) ? type.name : undefined)
}

/** Converts DuckDB's text of a scalar to the text that the dialect casts to the same value. */
export function convertTextToDialect(text: string, type: DuckType, dialect: SqlDialect): string {
  if (dialect === 'duckdb') return text
  if (getBaseTypeName(type) === 'BLOB') return convertBlobToBytea(text)
  return text.replace(/^(\d+-\d+-\d+) \(BC\)(.*)$/, '$1$2 BC')
}

/** Both `\x61\xFF` and `a\xFF` become `\x61ff`. */
function convertBlobToBytea(text: string): string {
  const parts = text.split(/\\x([0-9a-fA-F]{2})/)
  const hex = parts.map((part, i) => (i % 2 === 0 ? Buffer.from(part).toString('hex') : part))
  return `\\x${hex.join('').toLowerCase()}`
}

/** PostgreSQL's text of an array, such as `{1,NULL,"a b"}` or `{{1},{2}}`. */
export function formatPostgresArray(items: readonly ProbeValue[], child: DuckType): string {
  const texts = items.map((item) => {
    if (item === null) return 'NULL'
    if (typeof item === 'string')
      return `"${convertTextToDialect(item, child, 'postgres').replace(/["\\]/g, '\\$&')}"`
    return 'sql' in item ? item.sql : formatPostgresArray(item, getElementType(child))
  })
  return `{${texts.join(',')}}`
}
