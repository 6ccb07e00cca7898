import { quoteString } from '../../../sql/identifiers.js'
import { formatTextLiteral } from '../../../sql/parameters.js'
import { resolveType } from '../../columns/resolve-type.js'
import { COLUMN_TYPES } from '../../columns/types.js'
import type { ValueType } from '../schema.js'

/** Whether a type is a list of scalars. The generator chooses one element for such a list. */
export function isList(type: string): boolean {
  return /^(?!STRUCT|MAP|UNION).*[^\]]\[\]$/.test(type)
}

export function getElementType({ type, castType }: ValueType): ValueType {
  return isList(type)
    ? { type: type.slice(0, -2), castType: castType?.slice(0, -2) }
    : { type, castType }
}

/** Types of one family can share their values. */
export function classifyValues(listOrScalar: string): string {
  const { type } = getElementType({ type: listOrScalar })
  if (/^(?:\w*INT|U?INTEGER|DECIMAL\(.*\)|DOUBLE|FLOAT)$/.test(type)) return 'number'
  if (/^(?:DATE|TIMESTAMP)[^[]*$/.test(type)) return 'date'
  return type === 'VARCHAR' || type.startsWith('ENUM') ? 'text' : type
}

/** The nth ordinary value of a scalar type, which both dialects read alike. Null if none is known. */
export function printNthValue(type: string, n: number): string | null {
  const family = classifyValues(type)
  if (family === 'number') return String(n % findNumberLimit(type))
  if (family === 'date') return new Date(Date.UTC(2000, 0, 1 + n)).toISOString().slice(0, 10)
  if (type === 'VARCHAR' || type === 'BLOB') return (n + 9).toString(36)
  if (type === 'UUID') return `00000000-0000-4000-8000-${String(n).padStart(12, '0')}`
  if (type === 'BOOLEAN') return String(n % 2 === 1)
  if (type === 'JSON') return `{"n":${n}}`
  if (type === 'INTERVAL') return `${n} days`
  if (type === 'TIME') return new Date(n * 60_000).toISOString().slice(11, 19)
  const values = resolveType(type).values ?? COLUMN_TYPES.find(({ name }) => name === type)?.edges
  return values?.[n % values.length] ?? null
}

function findNumberLimit(type: string): number {
  const [, width, scale] = /^DECIMAL\((\d+),(\d+)\)/.exec(type) ?? []
  if (width) return 10 ** (Number(width) - Number(scale))
  return type.endsWith('TINYINT') ? 2 ** 7 : 2 ** 15
}

const DAY_MS = 86_400_000

/** The values directly before and after a value, if its type has such. */
export function listNeighbors(type: string, text: string): readonly string[] {
  const family = classifyValues(type)
  if (family === 'number' && Math.abs(Number(text)) < Number.MAX_SAFE_INTEGER)
    return [-1, 1].map((step) => String(Number(text) + step))
  const ms = family === 'date' ? Date.parse(/^\d{4}-\d\d-\d\d/.exec(text)?.[0] ?? '') : Number.NaN
  if (Number.isFinite(ms))
    return [-DAY_MS, DAY_MS].map((step) => new Date(ms + step).toISOString().slice(0, 10))
  return type === 'VARCHAR' ? [[...text].slice(0, -1).join(''), `${text}x`] : []
}

/** The elements of a value of a list type, which is a JSON array or a single element. */
export function listElements(text: string): readonly (string | null)[] {
  try {
    const parsed: unknown = JSON.parse(text)
    return Array.isArray(parsed) ? parsed.map((one) => (one === null ? one : String(one))) : [text]
  } catch {
    return [text]
  }
}

/** A literal for the VALUES of an INSERT, where it gets the type of its column. */
export function printValue(valueType: ValueType, text: string | null, isPostgres = false): string {
  if (text === null) return 'NULL'
  const { type, castType = type } = valueType
  if (isList(type)) {
    const items = listElements(text).map((one) => printValue({ type: 'VARCHAR' }, one))
    return `ARRAY[${items.join(', ')}]::${castType}`
  }
  if (type === 'BLOB' && isPostgres) return quoteString(text.replace(/\\x(..)/g, toOctalEscape))
  const isBare = classifyValues(type) === 'number' && /^-?\d{1,9}$/.test(text) && text !== '-0'
  return isBare ? text : formatTextLiteral(text)
}

function toOctalEscape(_: string, hex: string): string {
  return `\\${Number.parseInt(hex, 16).toString(8).padStart(3, '0')}`
}
