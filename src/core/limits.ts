/** Size limits for input files, set far above realistic sizes. docs/reference/formats.md lists them. */

const MEGA = 1024 * 1024

/**
 * The maximum size, in characters or bytes, of a statement, a record, a case, or the files that a
 * script includes.
 */
export const TEXT_LENGTH_MAX = 64 * MEGA

/**
 * The maximum size of a config file, profile or other settings file, and of a script's expanded
 * variables.
 */
export const SETTINGS_LENGTH_MAX = 16 * MEGA

/** The maximum number of statements and loop iterations in one `.test` file. */
export const STATEMENTS_MAX = 20_000

/** The maximum number of words, literals and signs in one statement. Each takes about 500 bytes of memory. */
export const TOKENS_MAX = 3 * MEGA

/** The maximum number of columns in a SELECT or a table. PostgreSQL allows 1,600. */
export const COLUMNS_MAX = 10_000

/** The maximum nesting depth of loops, file includes and JSON brackets. */
export const NESTING_MAX = 100

/** The deepest nesting of grammar rules in a statement. More could overflow the parser's stack. */
export const GRAMMAR_DEPTH_MAX = 1_200

export const INCLUDED_FILES_MAX = 1_000

/** A larger result is not read: it would exhaust goldeneye's memory, and no oracle needs it. */
export const RESULT_BYTES_MAX = 256 * MEGA

export const RESULT_TOO_LARGE = `returns more than ${RESULT_BYTES_MAX / MEGA} MB, which is the limit for one result`

/** Approximate memory overhead of a row and of a cell, in addition to their text. */
export const ROW_BYTES = 64
export const CELL_BYTES = 16

/** Formats a limit for messages, such as `64 million` or `10,000`. */
export function formatLimit(limit: number): string {
  if (limit >= MEGA) return `${Math.floor(limit / MEGA)} million`
  return String(limit).replaceAll(/\B(?=(\d{3})+$)/g, ',')
}
