import type { DeclaredType } from '../../model/outcome.js'
import { isAsciiType } from '../../types/sql-types.js'

/**
 * Whether a cell has one character for each byte; any other was decoded as UTF-8. That holds for binary, and for types whose text is
 * ASCII: where these come in binary by mistake, they can still be compared.
 */
export function holdsBytes(type: DeclaredType): boolean {
  return type.kind === 'pg' && (type.format === 'binary' || isAsciiType(type.oid))
}

/** The cell with one character for each byte that was sent. */
export function sentBytes(cell: string, type: DeclaredType): string {
  return holdsBytes(type) ? cell : Buffer.from(cell).toString('latin1')
}

/** The bytes of a cell as UTF-8. */
export function sentText(cell: string, type: DeclaredType): string {
  return holdsBytes(type) ? Buffer.from(cell, 'latin1').toString() : cell
}
