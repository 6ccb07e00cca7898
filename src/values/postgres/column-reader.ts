import type { Cell, DeclaredType } from '../../model/outcome.js'
import type { DuckType } from '../../types/duck-type.js'
import { pgTypeOf } from '../../types/sql-types.js'
import { CANONICAL_FOLD, foldCanonical } from '../canonical-tree.js'
import { hexOf } from '../text/byte-string.js'
import { binaryReader, textReaderFor } from './from-pg-binary.js'
import { textReader } from './from-pg-text.js'
import { misreadCheck } from './misread-text.js'

type WireType = Extract<DeclaredType, { readonly kind: 'pg' }>

/** The most bytes that are shown of a cell that cannot be decoded. */
const BYTES_SHOWN_MAX = 256

/**
 * Converts the cells of a subject's column to canonical text, by the reference's type and the declared one.
 * A cell that is no value of the type, or that clients misread, becomes a message that no value can equal.
 */
export function columnReader(type: DuckType, from: DeclaredType): (cell: Cell) => Cell {
  if (from.kind === 'duckdb') return (cell) => cell
  const read = cellDecoder(type, from)
  if (from.format === 'binary')
    return (cell) =>
      cell === null
        ? null
        : (read(cell) ?? `${NOT}${type.name} (oid ${from.oid}): ${bytesShown(cell)}`)
  if (from.isRead) return (cell) => (cell === null ? null : asType(cell, type, read))
  const misread = misreadCheck(type, from)
  return (cell) => {
    if (cell === null) return null
    const value = read(cell)
    if (value === undefined) return `${NOT}${type.name}: ${cell}`
    const reads = misread?.(cell)
    return reads === undefined ? value : `${NOT}${type.name} (${reads}): ${cell}`
  }
}

/** A value that was read by its declared type, as one of the reference's type: with other digits after the point, for example. */
function asType(cell: string, type: DuckType, read: ReturnType<typeof cellDecoder>): Cell {
  const leaf = (text: string, of: DuckType) => textReader(of)(text) ?? text
  const isList = type.id === 'LIST' || type.id === 'ARRAY'
  return isList ? foldCanonical(cell, type, { ...CANONICAL_FOLD, leaf }) : (read(cell) ?? cell)
}

/** Reads a cell in the format that its column declares; undefined for one that is not a value of the type. */
export function cellDecoder(type: DuckType, from: WireType): (cell: string) => string | undefined {
  return from.format === 'binary'
    ? binaryReader(type, from.oid)
    : textReaderFor(type, pgTypeOf(from.oid)?.kind)
}

const NOT = 'not '

function bytesShown(cell: string): string {
  const shown = hexOf(cell, 0, Math.min(cell.length, BYTES_SHOWN_MAX))
  return cell.length > BYTES_SHOWN_MAX
    ? `bytes ${shown}... (${cell.length} in all)`
    : `bytes ${shown}`
}

/** Whether a cell of any type looks like one that was marked as not a value. */
export function isMarked(cell: string | null): boolean {
  return cell?.startsWith(NOT) === true
}

/** The original content of a cell that was marked as not a value of its type; undefined for other cells. */
export function unreadable(cell: string, type: DuckType): string | undefined {
  return parseMarked(cell, type.name)?.text
}

/** The parts of a marked cell: its original content, and what clients read or the OID by which they decode it. */
export function parseMarked(
  cell: string,
  typeName: string,
): { readonly text: string; readonly reads: string | undefined } | undefined {
  if (!cell.startsWith(NOT + typeName)) return undefined
  const [, reads, text] =
    /^(?: \(([^()]*)\))?: (.*)$/s.exec(cell.slice(NOT.length + typeName.length)) ?? []
  return text === undefined ? undefined : { text, reads }
}

/** The value in a cell that was marked because clients misread its text; undefined for other cells. */
export function misreadValue(cell: string, type: DuckType): string | undefined {
  if (!cell.startsWith(`${NOT}${type.name} (`) || cell.startsWith(`${NOT}${type.name} (oid `)) {
    return undefined
  }
  const text = unreadable(cell, type)
  return text === undefined ? undefined : textReader(type)(text)
}
