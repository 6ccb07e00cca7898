import {
  type Column,
  type DeclaredType,
  type Rows,
  sentText,
  wireCanonical,
} from '../../src/building-blocks.js'
import { formatDeclaredType } from './columns.js'

export type CellReader = (cell: string) => string

/**
 * The readers for the same column of both results. Undefined if its text and binary values cannot
 * be compared.
 */
export type CellReaders = readonly [left: CellReader, right: CellReader] | undefined

/** Compares text with binary by value, if the binary format of the column's type is known. */
export function chooseCellReaders(left: Rows, right: Rows, at: number): CellReaders {
  const [one, other] = [formatOf(left.columns[at]), formatOf(right.columns[at])]
  if (one === other)
    return one === 'binary'
      ? [encodeHex, encodeHex]
      : chooseTextReaders(left.columns[at], right.columns[at])
  const type = left.columns[at]?.type
  if (type?.kind !== 'pg') return [keepCell, keepCell]
  const readers = [
    createValueReader({ ...type, format: one }),
    createValueReader({ ...type, format: other }),
  ] as const
  return isKnown(left, at, readers[0]) && isKnown(right, at, readers[1])
    ? [withRawFallback(readers[0]), withRawFallback(readers[1])]
    : undefined
}

/** COPY rows have no types, so the same bytes may have been decoded differently. */
function chooseTextReaders(left: Column | undefined, right: Column | undefined): CellReaders {
  if (!left || !right || formatDeclaredType(left.type) === formatDeclaredType(right.type))
    return [keepCell, keepCell]
  return [(cell) => sentText(cell, left.type), (cell) => sentText(cell, right.type)]
}

type ValueReader = (cell: string) => string | undefined

function isKnown({ rows }: Rows, at: number, read: ValueReader): boolean {
  return rows.every((row) => typeof row[at] !== 'string' || read(row[at]) !== undefined)
}

/** Bytes that are not a valid value of their type differ from every value. */
function createValueReader(type: DeclaredType): ValueReader {
  return (cell) => {
    try {
      return wireCanonical(cell, type) ?? undefined
    } catch {
      const isBinary = type.kind === 'pg' && type.format === 'binary'
      return `no value of its type: ${isBinary ? encodeHex(cell) : cell}`
    }
  }
}

function withRawFallback(read: ValueReader): CellReader {
  return (cell) => read(cell) ?? cell
}

function formatOf(column: Column | undefined): 'binary' | undefined {
  return column?.type.kind === 'pg' ? column.type.format : undefined
}

function keepCell(cell: string): string {
  return cell
}

/** The bytes in lower-case hexadecimal. A binary cell is a string with one character for each byte. */
function encodeHex(cell: string): string {
  return Buffer.from(cell, 'latin1').toString('hex')
}
