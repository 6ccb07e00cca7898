import type { Outcome, Row } from '../core/outcome.js'

/** One pattern for each column that a query selects. NULL is matched as the empty string. */
export type Shape = readonly RegExp[]

export const ANY_CELL = /^/
export const TEXT_CELL = /./s
export const INTEGER_CELL = /^\d+$/
/** The value of `'0/0'::pg_lsn`, with any padding. */
export const ZERO_LSN_CELL = /^0\/0+$/

/**
 * Returns the rows of a detection query, or undefined if one does not have the shape. Some servers
 * send a fixed result for every query that contains a certain word, such as `pg_backend_pid()`.
 */
export function readShapedRows(outcome: Outcome, shape: Shape): readonly Row[] | undefined {
  const fits = (row: Row): boolean =>
    row.length === shape.length && shape.every((pattern, at) => pattern.test(row[at] ?? ''))
  return outcome.kind === 'rows' && outcome.rows.every(fits) ? outcome.rows : undefined
}

/** Returns the first cell of a query that must return exactly one row of this shape. NULL becomes the empty string. */
export function readShapedValue(outcome: Outcome, ...shape: Shape): string | undefined {
  const rows = readShapedRows(outcome, shape)
  return rows?.length === 1 ? (rows[0]?.[0] ?? '') : undefined
}
