import { unreachable } from '../../model/errors.js'
import type { Cell } from '../../model/outcome.js'
import type { DuckType, Field } from '../../types/duck-type.js'
import { isTextual } from '../../types/opaque-types.js'
import { elementText, listText, mapText, rawText, structText } from '../canonical.js'
import { duckdbText, structValues } from './duckdb-text.js'
import { fromScalar, readValuePart } from './from-scalar.js'

/**
 * Converts a node-api value to canonical text. A struct arrives as `{entries: {name: value}}`, or
 * as `{fields: [value]}` in type order.
 */
export function fromDuckDB(value: unknown, type: DuckType): Cell {
  if (value === null || value === undefined) return null
  if (isTextual(type)) {
    const tags: string[] = []
    return rawText(duckdbText(value, type, tags) ?? 'NULL', tags)
  }
  switch (type.id) {
    case 'LIST':
    case 'ARRAY':
      return listText(
        readValuePart<unknown[]>(value, 'items').map((item) => element(item, type.child)),
      )
    case 'STRUCT':
      return structText(
        structValues(value, type.fields).map((item, i) => {
          const field = type.fields[i] as Field
          return [field.name, element(item, field.type)]
        }),
      )
    case 'MAP':
      return mapText(
        readValuePart<{ key: unknown; value: unknown }[]>(value, 'entries').map((entry) => [
          element(entry.key, type.key),
          element(entry.value, type.value),
        ]),
      )
    case 'UNION':
      return unreachable(type as never)
    case 'ENUM':
    case 'DECIMAL':
    case 'SCALAR':
      return fromScalar(value, type)
  }
}

function element(value: unknown, type: DuckType): string {
  return elementText(fromDuckDB(value, type), type)
}
