import type { DeclaredType } from '../../core/outcome.js'
import { isAsciiType } from '../types/sql-types.js'

/**
 * Whether cells of this type hold one character per byte, instead of decoded UTF-8. This applies to
 * binary columns, and to types whose text is always ASCII, so that they can still be compared if a
 * server sends them in binary by mistake.
 */
export function isByteEncodedType(type: DeclaredType): boolean {
  return type.kind === 'pg' && (type.format === 'binary' || isAsciiType(type.oid))
}

/** Returns the cell as sent, with one character per byte. */
export function getCellWireBytes(cell: string, type: DeclaredType): string {
  return isByteEncodedType(type) ? cell : Buffer.from(cell).toString('latin1')
}

/** Returns the cell's bytes decoded as UTF-8. */
export function sentText(cell: string, type: DeclaredType): string {
  return isByteEncodedType(type) ? Buffer.from(cell, 'latin1').toString() : cell
}
