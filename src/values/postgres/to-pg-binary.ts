import type { Cell } from '../../core/outcome.js'
import { CANONICAL_FOLD, foldCanonical } from '../canonical-tree.js'
import { anyDuckType, type DuckType, getBaseTypeName, type ListType } from '../types/duck-type.js'
import { COUNTERPARTS, type PgKind, type PostgresCounterpart } from '../types/sql-types.js'
import { getTextReader } from './from-pg-text.js'
import { BINARY_WRITERS } from './pg-binary-writers.js'
import { readDuckBlob, type TextReader } from './scalar-readers.js'

export interface PgBinaryParameter {
  /** The type that is declared for the parameter. */
  readonly oid: number
  readonly bytes: Buffer | null
  /**
   * Set if the declared type is wider than DuckDB's. The parameter is then only correct if the
   * statement casts it.
   */
  readonly widened?: true
}

/**
 * Encodes a parameter, given as DuckDB text, in PostgreSQL's binary format. Undefined if it has to
 * be sent as text.
 */
export function encodePgBinaryParameter(
  type: string,
  text: string | null,
): PgBinaryParameter | undefined {
  const duckType = anyDuckType(type)
  if (duckType.id === 'LIST' || duckType.id === 'ARRAY') return encodeArrayParameter(duckType, text)
  const form = COUNTERPARTS.get(getBaseTypeName(duckType))
  if (!form) return undefined
  const bytes = text === null ? null : encodeScalar(getParameterReader(duckType)(text), form.kind)
  if (bytes === undefined) return undefined
  return { oid: form.oid, bytes, ...(form.isWider ? { widened: true } : {}) }
}

/** BLOB parameters use DuckDB's text format. */
function getParameterReader(type: DuckType): TextReader {
  return type.name === 'BLOB' ? readDuckBlob : getTextReader(type)
}

function encodeScalar(canonical: string | undefined, kind: PgKind): Buffer | undefined {
  return canonical === undefined ? undefined : BINARY_WRITERS[kind]?.(canonical)
}

/** One-dimensional arrays only: inner lists may have different lengths, which PostgreSQL does not allow. */
function encodeArrayParameter(type: ListType, text: string | null): PgBinaryParameter | undefined {
  const form = COUNTERPARTS.get(getBaseTypeName(type.child))
  if (!form || getBaseTypeName(type.child) === 'JSON') return undefined
  const isWidened = form.isWider || type.id === 'ARRAY'
  const bytes = text === null ? null : encodeCellsAsArray(parseListElements(text, type), form)
  if (bytes === undefined) return undefined
  return { oid: form.arrayOid, bytes, ...(isWidened ? { widened: true } : {}) }
}

function parseListElements(text: string, type: DuckType): readonly Cell[] | undefined {
  const canonical = getTextReader(type)(text)
  if (canonical === undefined) return undefined
  const elements: Cell[] = []
  foldCanonical(canonical, type, {
    ...CANONICAL_FOLD,
    element: (cell) => {
      elements.push(cell)
      return ''
    },
  })
  return elements
}

function encodeCellsAsArray(
  elements: readonly Cell[] | undefined,
  form: PostgresCounterpart,
): Buffer | undefined {
  const values = elements?.map((cell) => (cell === null ? null : encodeScalar(cell, form.kind)))
  return values && !values.includes(undefined)
    ? encodeBinaryArray(values as (Buffer | null)[], form.oid)
    : undefined
}

/** Encodes a one-dimensional array in binary format. `oid` is the element type. */
export function encodeBinaryArray(values: readonly (Buffer | null)[], oid: number): Buffer {
  const header = Buffer.alloc(values.length === 0 ? 12 : 20)
  header.writeInt32BE(values.length === 0 ? 0 : 1)
  header.writeInt32BE(values.includes(null) ? 1 : 0, 4)
  header.writeUInt32BE(oid, 8)
  if (values.length > 0) {
    header.writeInt32BE(values.length, 12)
    header.writeInt32BE(1, 16)
  }
  return Buffer.concat([header, ...values.flatMap(encodeArrayElement)])
}

function encodeArrayElement(bytes: Buffer | null): readonly Buffer[] {
  const length = Buffer.alloc(4)
  length.writeInt32BE(bytes?.length ?? -1)
  return bytes ? [length, bytes] : [length]
}
