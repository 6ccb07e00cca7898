import { unreachable } from '../../core/errors.js'
import type { Cell } from '../../core/outcome.js'
import {
  formatCanonicalElement,
  formatCanonicalMap,
  formatCanonicalStruct,
  listText,
  markAsRawText,
} from '../canonical.js'
import type { DuckType, Field } from '../types/duck-type.js'
import { isTextual } from '../types/opaque-types.js'
import { formatAsDuckDBText, listStructValues } from './duckdb-text.js'
import { canonicalizeScalar, readValuePart } from './from-scalar.js'

/**
 * Converts a node-api value to canonical text. A struct arrives as `{entries: {name: value}}`, or
 * as `{fields: [value]}` in type order.
 */
export function canonicalizeDuckDBValue(value: unknown, type: DuckType): Cell {
  if (value === null || value === undefined) return null
  if (isTextual(type)) {
    const tags: string[] = []
    return markAsRawText(formatAsDuckDBText(value, type, tags) ?? 'NULL', tags)
  }
  switch (type.id) {
    case 'LIST':
    case 'ARRAY':
      return listText(
        readValuePart<unknown[]>(value, 'items').map((item) =>
          canonicalizeElement(item, type.child),
        ),
      )
    case 'STRUCT':
      return formatCanonicalStruct(
        listStructValues(value, type.fields).map((item, i) => {
          const field = type.fields[i] as Field
          return [field.name, canonicalizeElement(item, field.type)]
        }),
      )
    case 'MAP':
      return formatCanonicalMap(
        readValuePart<{ key: unknown; value: unknown }[]>(value, 'entries').map((entry) => [
          canonicalizeElement(entry.key, type.key),
          canonicalizeElement(entry.value, type.value),
        ]),
      )
    case 'UNION':
      return unreachable(type as never)
    case 'ENUM':
    case 'DECIMAL':
    case 'SCALAR':
      return canonicalizeScalar(value, type)
  }
}

function canonicalizeElement(value: unknown, type: DuckType): string {
  return formatCanonicalElement(canonicalizeDuckDBValue(value, type), type)
}
