import type { Outcome } from '../core/outcome.js'
import { classifyForwardedError } from '../sql/duckdb-error.js'

/**
 * Returns DuckDB's error message if a result is a single row that holds one, as from a server that
 * sends its errors as data. A query can return such a text too, so this never excuses a mismatch.
 */
export function findErrorInRows(outcome: Outcome | undefined): string | undefined {
  if (outcome?.kind !== 'rows' || outcome.rows.length !== 1) return undefined
  const isError = (cell: string | null): boolean =>
    cell !== null && classifyForwardedError(cell.slice(0, PREFIX_LENGTH_MAX)) !== 'other'
  return outcome.rows[0]?.find(isError) ?? undefined
}

const PREFIX_LENGTH_MAX = 200
