import type { DuckDBMaterializedResult, DuckDBPreparedStatement } from '@duckdb/node-api'
import { readByLibrary } from './node-api-fixes.js'
import { formatDuckDBType } from './type-spelling.js'

export interface ResultColumn {
  readonly name: string
  /** The type as DuckDB writes it; src/values/types/duck-type.ts reads it. */
  readonly type: string
  /** See `Column.isUnread`. */
  readonly isUnread?: true
}

/** The names and types of the columns of a result or of a prepared statement. Throws UnreadAnswer. */
export function readResultColumns(
  source: DuckDBMaterializedResult | DuckDBPreparedStatement,
): readonly ResultColumn[] {
  return readByLibrary(() =>
    Array.from({ length: source.columnCount }, (_, index) => ({
      name: source.columnName(index),
      type: formatDuckDBType(source.columnType(index)),
    })),
  )
}
