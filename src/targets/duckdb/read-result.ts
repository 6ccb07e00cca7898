import {
  type DuckDBDataChunk,
  type DuckDBMaterializedResult,
  ResultReturnType,
} from '@duckdb/node-api'
import { CELL_BYTES, RESULT_BYTES_MAX, RESULT_TOO_LARGE, ROW_BYTES } from '../../core/limits.js'
import type { Cell, Column, Outcome } from '../../core/outcome.js'
import { isQuery, writesInCte } from '../../sql/statement-kind.js'
import { canonicalizeDuckDBValue } from '../../values/duckdb/from-duckdb.js'
import { type DuckType, parseDuckType } from '../../values/types/duck-type.js'
import { readByLibrary, UnreadAnswer } from './node-api-fixes.js'
import { createItemReader, type ItemReader } from './read-items.js'
import { type ResultColumn, readResultColumns } from './result-columns.js'
import { formatDuckDBType } from './type-spelling.js'

/** Converts a result to an outcome with canonical cell values. */
export function readResult(result: DuckDBMaterializedResult, sql = ''): Outcome {
  if (result.returnType === ResultReturnType.CHANGED_ROWS && !hasResultRows(sql, result))
    return { kind: 'done', affected: result.rowsChanged }
  if (result.returnType === ResultReturnType.NOTHING || result.columnCount === 0)
    return { kind: 'done', affected: undefined }
  try {
    return readRows(result, readResultColumns(result))
  } catch (error) {
    if (!(error instanceof UnreadAnswer)) throw error
    const columns = Array.from({ length: result.columnCount }, (_, at) => probeColumn(result, at))
    const readable = readRows(result, columns)
    throw Object.assign(error, readable.kind === 'rows' && { readable })
  }
}

/** Marks a column whose type or values node-api cannot read. */
function probeColumn(result: DuckDBMaterializedResult, at: number): ResultColumn {
  const unread = { name: result.columnName(at), type: 'VARCHAR', isUnread: true } as const
  try {
    const column = { name: unread.name, type: formatDuckDBType(result.columnType(at)) }
    readRows(result, [...Array.from({ length: at }, () => unread), column])
    return column
  } catch {
    return unread
  }
}

/** The same outcome as for a server's oversized result, so that both are judged alike. */
const TOO_LARGE: Outcome = {
  kind: 'unknown',
  reason: 'connection-lost',
  detail: `the statement ${RESULT_TOO_LARGE}`,
  isTooLarge: true,
}

/** Beyond this size, the rest of a result is measured before any more of it is kept. */
const MEASURED_FROM_BYTES = RESULT_BYTES_MAX / 8

function readRows(result: DuckDBMaterializedResult, columns: readonly ResultColumn[]): Outcome {
  const read = createChunkReader(columns, canonicalizeDuckDBValue)
  const chunks: Cell[][][] = []
  let bytes = result.rowCount * (ROW_BYTES + CELL_BYTES * columns.length)
  for (let k = 0; k < result.chunkCount && bytes <= RESULT_BYTES_MAX; k += 1) {
    const chunk = result.getChunk(k)
    const rows = read(chunk)
    if (bytes <= MEASURED_FROM_BYTES) chunks.push(rows)
    // This frees DuckDB's copy now, because garbage collection does not see its size.
    else chunk.reset()
    for (const row of rows) for (const cell of row) bytes += Buffer.byteLength(cell ?? '')
  }
  if (bytes > RESULT_BYTES_MAX) return TOO_LARGE
  while (chunks.length < result.chunkCount) chunks.push(read(result.getChunk(chunks.length)))
  return { kind: 'rows', columns: toOutcomeColumns(columns), rows: chunks.flat() }
}

export function toOutcomeColumns(columns: readonly ResultColumn[]): readonly Column[] {
  return columns.map(({ name, type, isUnread }) => ({
    name,
    type: { kind: 'duckdb', name: type },
    ...(isUnread && { isUnread }),
  }))
}

/** The rows of a result. `cellOf` gets each value as node-api has it, or as itemReader describes. */
export function readResultRows<C>(
  result: DuckDBMaterializedResult,
  columns: readonly ResultColumn[],
  cellOf: (value: unknown, type: DuckType) => C,
): C[][] {
  const read = createChunkReader(columns, cellOf)
  return Array.from({ length: result.chunkCount }, (_, k) => read(result.getChunk(k))).flat()
}

function createChunkReader<C>(
  columns: readonly ResultColumn[],
  cellOf: (value: unknown, type: DuckType) => C,
): (chunk: DuckDBDataChunk) => C[][] {
  const types = columns.map(({ type }) => parseDuckType(type))
  const readers = types.map(createItemReader)
  return (chunk) => {
    const rows = Array.from({ length: chunk.rowCount }, () => new Array<C>(types.length))
    // An exception here must not be taken for an error of DuckDB, which the server would have to match.
    readByLibrary(() =>
      types.forEach((type, column) => {
        const vector = columns[column]?.isUnread ? undefined : chunk.getColumnVector(column)
        const read = readers[column] as ItemReader
        for (let i = 0; i < rows.length; i += 1)
          (rows[i] as C[])[column] = cellOf(vector ? read(vector, i) : null, type)
      }),
    )
    return rows
  }
}

/** DuckDB 2.0 labels a query's rows as a row count if one of its CTEs is a write without RETURNING. */
export function hasResultRows(sql: string, { returnType }: DuckDBMaterializedResult): boolean {
  return returnType === ResultReturnType.QUERY_RESULT || (isQuery(sql) && writesInCte(sql))
}
