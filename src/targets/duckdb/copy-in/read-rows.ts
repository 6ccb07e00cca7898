import type { Cell } from '../../../core/outcome.js'
import type { CopyData } from '../../../core/statement.js'
import { copyBytes } from '../../../sql/copy-data.js'
import { quoteString } from '../../../sql/identifiers.js'
import { parseBinaryCopy } from '../../../wire/client/copy-binary.js'
import { WireViolation } from '../../../wire/client/wire-violation.js'
import { createBinaryCellReader, createTextFieldReader } from './cell-readers.js'
import { CopyDataError } from './copy-data-error.js'
import { type CopyTarget, checkCount, parseTextOrCsvRows } from './copy-target.js'

/** The rows in the data of a COPY, each value as a text that DuckDB casts to its type. Throws CopyDataError. */
function readRows(data: Buffer, target: CopyTarget): readonly (readonly Cell[])[] {
  const { copy, columns } = target
  const isBinary = copy.format === 'binary'
  const readers = columns.map(({ type }) =>
    isBinary ? createBinaryCellReader(type) : createTextFieldReader(type),
  )
  const rows = isBinary
    ? parseBinaryCopy(data, columns.length, { mayLackMarker: true })
    : parseTextOrCsvRows(data, target)
  return rows.map((row) => {
    checkCount(row, columns)
    return row.map((cell, at) => (cell === null ? null : (readers[at]?.(cell) ?? cell)))
  })
}

/** Like `readRows`, but malformed data also aborts an open transaction, as any execution error does. */
export async function readRowsOrAbortTransaction(
  data: Buffer,
  target: CopyTarget,
  execute: (sql: string) => Promise<unknown>,
): Promise<readonly (readonly Cell[])[]> {
  try {
    return readRows(data, target)
  } catch (error) {
    if (!(error instanceof CopyDataError || error instanceof WireViolation)) throw error
    await execute(`SELECT error(${quoteString(error.message)})`).catch(() => undefined)
    throw new CopyDataError(`Conversion Error: ${error.message}`)
  }
}

/**
 * Returns the rows that a COPY would store, as text for DuckDB to cast, or undefined if the data is
 * malformed.
 */
export function copiedRows(
  target: CopyTarget,
  data: CopyData | undefined,
): readonly (readonly Cell[])[] | undefined {
  try {
    return readRows(copyBytes(data), target)
  } catch (error) {
    if (error instanceof CopyDataError || error instanceof WireViolation) return undefined
    throw error
  }
}
