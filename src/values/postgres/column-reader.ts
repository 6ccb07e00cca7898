import type { Cell, DeclaredType } from '../../core/outcome.js'
import { CANONICAL_FOLD, foldCanonical } from '../canonical-tree.js'
import { formatBytesAsHex } from '../text/byte-string.js'
import type { DuckType } from '../types/duck-type.js'
import { findPgTypeByOid } from '../types/sql-types.js'
import { createBinaryReader, selectTextReader } from './from-pg-binary.js'
import { getTextReader } from './from-pg-text.js'
import { createMisreadCheck } from './misread-text.js'

type WireType = Extract<DeclaredType, { readonly kind: 'pg' }>

/** The maximum number of bytes shown for a cell that cannot be decoded. */
const BYTES_SHOWN_MAX = 256

/**
 * Returns a function that converts a subject column's cells to canonical text, given the
 * reference's type and the declared type. A cell that is invalid for the type, or that clients
 * would misread, is marked: it becomes a message that cannot equal any value.
 */
export function columnReader(type: DuckType, from: DeclaredType): (cell: Cell) => Cell {
  if (from.kind === 'duckdb') return (cell) => cell
  const read = createCellDecoder(type, from)
  if (from.format === 'binary')
    return (cell) =>
      cell === null
        ? null
        : (read(cell) ?? `${NOT}${type.name} (oid ${from.oid}): ${formatBytesPreview(cell)}`)
  if (from.isRead)
    return (cell) => (cell === null ? null : convertToReferenceType(cell, type, read))
  const misread = createMisreadCheck(type, from)
  return (cell) => {
    if (cell === null) return null
    const value = read(cell)
    if (value === undefined) return `${NOT}${type.name}: ${cell}`
    const reads = from.misreads?.get(cell) ?? misread?.(cell)
    return reads === undefined ? value : `${NOT}${type.name} (${reads}): ${cell}`
  }
}

/**
 * Converts a cell that was already decoded by its declared type to the reference's type, which may
 * have a different scale, for example.
 */
function convertToReferenceType(
  cell: string,
  type: DuckType,
  read: ReturnType<typeof createCellDecoder>,
): Cell {
  const leaf = (text: string, of: DuckType) => getTextReader(of)(text) ?? text
  const isList = type.id === 'LIST' || type.id === 'ARRAY'
  return isList ? foldCanonical(cell, type, { ...CANONICAL_FOLD, leaf }) : (read(cell) ?? cell)
}

/**
 * Returns a decoder for the format that a column declares. It returns undefined for a cell that is
 * invalid for the type.
 */
export function createCellDecoder(
  type: DuckType,
  from: WireType,
): (cell: string) => string | undefined {
  return from.format === 'binary'
    ? createBinaryReader(type, from.oid)
    : selectTextReader(type, findPgTypeByOid(from.oid)?.kind)
}

const NOT = 'not '

function formatBytesPreview(cell: string): string {
  const shown = formatBytesAsHex(cell, 0, Math.min(cell.length, BYTES_SHOWN_MAX))
  return cell.length > BYTES_SHOWN_MAX
    ? `bytes ${shown}... (${cell.length} in all)`
    : `bytes ${shown}`
}

/** Whether a cell of any type looks as if `columnReader` marked it as invalid. */
export function isMarked(cell: string | null): boolean {
  return cell?.startsWith(NOT) === true
}

/** Returns the original content of a cell that was marked as invalid, or undefined for other cells. */
export function readMarkedText(cell: string, type: DuckType): string | undefined {
  return parseMarked(cell, type.name)?.text
}

/**
 * Splits a marked cell into its original content and its note: what clients would read, or the OID
 * that they decode it by.
 */
export function parseMarked(
  cell: string,
  typeName: string,
): { readonly text: string; readonly reads: string | undefined } | undefined {
  if (!cell.startsWith(NOT + typeName)) return undefined
  const [, reads, text] =
    /^(?: \(([^()]*)\))?: (.*)$/s.exec(cell.slice(NOT.length + typeName.length)) ?? []
  return text === undefined ? undefined : { text, reads }
}

/**
 * Returns the intended value of a cell that was marked because clients would misread it, or
 * undefined for other cells.
 */
export function recoverIntendedValue(cell: string, type: DuckType): string | undefined {
  if (!cell.startsWith(`${NOT}${type.name} (`) || cell.startsWith(`${NOT}${type.name} (oid `)) {
    return undefined
  }
  const text = readMarkedText(cell, type)
  return text === undefined ? undefined : getTextReader(type)(text)
}
