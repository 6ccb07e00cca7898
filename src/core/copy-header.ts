import type { Rows } from './outcome.js'

/** A symbol, because stored ids hash the other properties of an outcome. */
export const COPY_HEADER = Symbol('COPY header')

/** The result of a COPY TO STDOUT. With HEADER, it has the names in its first line, or none if it had no line. */
export interface CopiedRows extends Rows {
  readonly [COPY_HEADER]?: readonly string[]
}
