import type { Cell } from '../../core/outcome.js'
import { unwrapRawText } from '../canonical.js'
import { type CanonicalValueFold, foldCanonical, type KeyedValue } from '../canonical-tree.js'
import type { DuckType } from '../types/duck-type.js'
import { isTextual } from '../types/opaque-types.js'
import { formatDuckDBScalar } from './duckdb-scalar-text.js'
import { quoteNestedText, quoteNestedTextIfNeeded } from './duckdb-text.js'

/** Converts canonical text to the text of DuckDB's CAST(value AS VARCHAR). */
export function duckdbTextOf(cell: Cell, type: DuckType): Cell {
  return foldCanonical(cell, type, DUCKDB_FOLD)
}

const DUCKDB_FOLD: CanonicalValueFold = {
  leaf: formatDuckDBLeaf,
  element: quoteNestedTextIfNeeded,
  list: (elements) => `[${elements.join(', ')}]`,
  map: (entries) => `{${entries.map(([key, value]) => `${key}=${value}`).join(', ')}}`,
  struct: formatDuckDBStruct,
}

function formatDuckDBStruct(entries: readonly KeyedValue[], type: DuckType): string {
  const isUnnamed = type.id === 'STRUCT' && type.fields.every(({ name }) => name === '')
  if (isUnnamed) return `(${entries.map(([, value]) => value).join(', ')})`
  return `{${entries.map(([name, value]) => `${quoteNestedText(name)}: ${value}`).join(', ')}}`
}

function formatDuckDBLeaf(cell: string, type: DuckType): string {
  if (isTextual(type)) return unwrapRawText(cell) ?? cell
  return formatDuckDBScalar(cell, type)
}
