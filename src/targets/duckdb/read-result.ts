import { type DuckDBMaterializedResult, ResultReturnType } from '@duckdb/node-api'
import { CELL_BYTES, RESULT_BYTES_MAX, RESULT_TOO_LARGE, ROW_BYTES } from '../../model/limits.js'
import type { Column, Outcome } from '../../model/outcome.js'
import { type DuckType, parseDuckType } from '../../types/duck-type.js'
import { canonicalizeDuckDBValue } from '../../values/duckdb/from-duckdb.js'
import { type ResultColumn, readResultColumns } from './describe.js'
import { readByLibrary } from './node-api-fixes.js'
import { createItemReader, type ItemReader } from './read-items.js'

/** Converts a result to an outcome with canonical cell values. */
export function readResult(result: DuckDBMaterializedResult): Outcome {
  if (result.returnType === ResultReturnType.CHANGED_ROWS)
    return { kind: 'done', affected: result.rowsChanged }
  if (result.returnType === ResultReturnType.NOTHING || result.columnCount === 0)
    return { kind: 'done', affected: undefined }
  return readRows(result)
}

/** The same outcome as for a server's oversized result, so that both are judged alike. */
const TOO_LARGE: Outcome = {
  kind: 'unknown',
  reason: 'connection-lost',
  detail: `the statement ${RESULT_TOO_LARGE}`,
  isTooLarge: true,
}

class LimitExceeded extends Error {}

function readRows(result: DuckDBMaterializedResult): Outcome {
  const columns = readResultColumns(result)
  let bytes = result.rowCount * (ROW_BYTES + CELL_BYTES * columns.length)
  try {
    const rows = readResultRows(result, columns, (value, type) => {
      const cell = canonicalizeDuckDBValue(value, type)
      bytes += cell === null ? 0 : Buffer.byteLength(cell)
      if (bytes > RESULT_BYTES_MAX) throw new LimitExceeded()
      return cell
    })
    return { kind: 'rows', columns: toOutcomeColumns(columns), rows }
  } catch (error) {
    if (error instanceof LimitExceeded) return TOO_LARGE
    throw error
  }
}

export function toOutcomeColumns(columns: readonly ResultColumn[]): readonly Column[] {
  return columns.map(({ name, type }) => ({ name, type: { kind: 'duckdb', name: type } }))
}

/** The rows of a result. `cellOf` gets each value as node-api has it, or as itemReader describes. */
export function readResultRows<C>(
  result: DuckDBMaterializedResult,
  columns: readonly ResultColumn[],
  cellOf: (value: unknown, type: DuckType) => C,
): C[][] {
  const rows: C[][] = []
  const types = columns.map(({ type }) => parseDuckType(type))
  const readers = types.map(createItemReader)
  for (let k = 0; k < result.chunkCount; k += 1) {
    const chunk = result.getChunk(k)
    const first = rows.length
    for (let i = 0; i < chunk.rowCount; i += 1) rows.push(new Array<C>(types.length))
    types.forEach((type, column) => {
      const vector = readByLibrary(() => chunk.getColumnVector(column))
      const read = readers[column] as ItemReader
      for (let i = 0; i < chunk.rowCount; i += 1)
        (rows[first + i] as C[])[column] = cellOf(read(vector, i), type)
    })
  }
  return rows
}
