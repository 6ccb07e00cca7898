import { parseCursorStatement } from '../sql/cursor-statement.js'
import type { Row } from '../wire/server/messages.js'
import { defineResultMutant, defineStatefulResultMutant } from './proxy/results.js'

/** Mutants of SQL cursors. Each page has the right number of rows. */
export const CURSORS = {
  'cursor-repeats-row': defineStatefulResultMutant(
    'each page of a cursor begins with the last row of the page before, in place of its own first row',
    () => () => {
      const lastRows = new Map<string | undefined, Row | undefined>()
      return (result) => {
        const cursor = parseCursorStatement(result.sql)
        if (!cursor) return result
        const last = lastRows.get(cursor.name)
        lastRows.set(cursor.name, result.rows.at(-1))
        return last && result.rows.length > 0
          ? { ...result, rows: result.rows.with(0, last) }
          : result
      }
    },
  ),
  'cursor-page-ends-in-null': defineResultMutant(
    'the last value of each page of a cursor is NULL',
    (result) => {
      const last = parseCursorStatement(result.sql) && result.rows.at(-1)
      return last ? { ...result, rows: result.rows.with(-1, last.with(-1, null)) } : result
    },
  ),
}
