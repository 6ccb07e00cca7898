import { isQuoted, listText, markAsRawText } from '../canonical.js'
import { CANONICAL_FOLD, foldNested, type NestedSyntax } from '../canonical-tree.js'
import { quoteNestedTextIfNeeded } from '../duckdb/duckdb-text.js'
import { buildUnquotedValuePattern, removeBackslashEscapes } from '../text/text-scanner.js'
import { type DuckType, isList, type ListType } from '../types/duck-type.js'
import { isTextual } from '../types/opaque-types.js'
import { type ArrayElement, parseArrayText } from './pg-array-text.js'
import {
  createDecimalReader,
  getScalarReader,
  readDuckBlob,
  type TextReader,
} from './scalar-readers.js'

const readers = new WeakMap<DuckType, TextReader>()

/**
 * Returns a reader that converts text to canonical text, or to undefined if it is invalid. The
 * reference's type decides the meaning: `t` is true only for a BOOLEAN.
 */
export function getTextReader(type: DuckType): TextReader {
  const known = readers.get(type)
  if (known) return known
  const reader = makeReader(type)
  readers.set(type, reader)
  return reader
}

function makeReader(type: DuckType): TextReader {
  switch (type.id) {
    case 'DECIMAL':
      return createDecimalReader(type.scale)
    case 'ENUM': {
      const labels = new Set(type.labels)
      return (text) => (labels.has(text) ? text : undefined)
    }
    case 'LIST':
    case 'ARRAY':
      return listReader(type)
    case 'STRUCT':
    case 'MAP':
    case 'UNION':
      return isTextual(type)
        ? (text) => markAsRawText(text)
        : (text) => decodeNestedText(text, type, readInside)
    case 'SCALAR':
      return isTextual(type) ? (text) => markAsRawText(text) : getScalarReader(type.name)
  }
}

/**
 * Reads both list syntaxes. A PostgreSQL array starts with a brace or with bounds, and a DuckDB
 * list with a bracket.
 */
function listReader(type: ListType): TextReader {
  return (text) => {
    const elements = parseArrayText(text)
    if (elements) return canonicalizeArray(elements, type)
    return isTextual(type) ? markAsRawText(text) : decodeNestedText(text, type, readInside)
  }
}

/** Builds a list's canonical text from the texts of its elements. Undefined if any element is invalid. */
export function canonicalizeArray(
  elements: readonly ArrayElement[],
  type: ListType,
): string | undefined {
  if (isTextual(type)) return formatArrayAsRawText(elements, type)
  const { child } = type
  const read = getTextReader(child)
  const quoted = isQuoted(child)
  const texts: string[] = []
  for (const element of elements) {
    const cell = element === null ? 'NULL' : readElement(element, child, read)
    if (cell === undefined) return undefined
    texts.push(quoted && element !== null ? JSON.stringify(cell) : cell)
  }
  return listText(texts)
}

function readElement(
  element: string | readonly ArrayElement[],
  type: DuckType,
  read: TextReader,
): string | undefined {
  if (typeof element === 'string') return read(element)
  return isList(type) ? canonicalizeArray(element, type) : undefined
}

/** A list that is compared as whole text is first formatted the way DuckDB would print it. */
function formatArrayAsRawText(
  elements: readonly ArrayElement[],
  type: ListType,
): string | undefined {
  const text = formatDuckDBArray(elements, type)
  return text === undefined ? undefined : markAsRawText(text)
}

function formatDuckDBArray(elements: readonly ArrayElement[], type: ListType): string | undefined {
  const { child } = type
  const texts: string[] = []
  for (const element of elements) {
    const isInner = element !== null && typeof element !== 'string'
    if (isInner && !isList(child)) return undefined
    const text = isInner ? formatDuckDBArray(element, child as ListType) : element
    if (text === undefined) return undefined
    texts.push(quoteNestedTextIfNeeded(text, child, 'list'))
  }
  return listText(texts)
}

/**
 * Reads a scalar inside DuckDB's nested text. Only a BLOB is written differently there than in its
 * own column.
 */
function readInside(text: string, type: DuckType): string | undefined {
  return type.id === 'SCALAR' && type.name === 'BLOB'
    ? readDuckBlob(text)
    : getTextReader(type)(text)
}

/** `[1, NULL]`, `{'a': 1, 'b': x}`, `{k=v}` for a map. DuckDB quotes ambiguous scalars, but not in an ARRAY: `[, ]` has two empty strings. */
const DUCKDB: NestedSyntax = {
  null: /NULL(?=[,\])}=]|$)/y,
  bare: new RegExp(`${buildUnquotedValuePattern(/[,[\](){}:='"]/).source}|`, 'y'),
  quote: "'",
  unquoted: (quoted) => removeBackslashEscapes(quoted.slice(1, -1)),
  arrow: '=',
  hasTuples: true,
}

/** `[1,null]`, `{"a": 1}` for a struct and for a map, whose keys are always in quotes. */
const AS_JSON: NestedSyntax = {
  null: /null(?=[\s,\]}])/y,
  bare: /[^\s,[\]{}:"]+/y,
  quote: '"',
  unquoted: JSON.parse,
  arrow: ':',
  hasTuples: false,
  spaces: /\s*/y,
}

/** Returns a reader for a column declared as json, in which a list, struct or map may arrive as JSON. */
export function createJsonReader(type: DuckType): TextReader {
  const read = getTextReader(type)
  if (isTextual(type)) return read
  return (text) => {
    try {
      return foldNested(text, type, AS_JSON, { ...CANONICAL_FOLD, leaf: readInside }) ?? read(text)
    } catch (error) {
      if (error instanceof SyntaxError) return read(text)
      throw error
    }
  }
}

/** Converts DuckDB's nested text to canonical text, and scalars with `readScalar`; undefined for other texts. */
function decodeNestedText(
  text: string,
  type: DuckType,
  readScalar: (text: string, type: DuckType) => string | undefined,
): string | undefined {
  return foldNested(text, type, DUCKDB, { ...CANONICAL_FOLD, leaf: readScalar })
}
