import type { Row } from '../wire/server/messages.js'
import type { ProxyMutant } from './proxy/fault.js'
import {
  defineResultMutant,
  defineStatefulResultMutant,
  replaceResultRows,
  type StatementResult,
} from './proxy/results.js'

/** Mutants of a server's emulation of pg_catalog. */
export const INTROSPECTION = {
  'catalog-column-missing': defineColumnListMutant(
    "pg_attribute lacks a table's last column",
    (rows) => rows.slice(0, -1),
  ),
  'catalog-columns-reversed': defineColumnListMutant(
    "pg_attribute lists a table's columns in reverse order",
    (rows) => rows.toReversed(),
  ),
  'catalog-not-null-lost': defineColumnListMutant(
    'pg_attribute lists every column as nullable',
    (rows, notNullAt) => rows.map((row) => row.with(notNullAt, Buffer.from('f'))),
  ),
  'catalog-keeps-dropped-table': defineStatefulResultMutant(
    'pg_class still lists a table that the session has dropped or renamed',
    () => () => {
      const seen = new Map<string, Map<string, Row>>()
      return (result) => {
        if (!isTableList(result)) return result
        const rows = seen.get(result.sql) ?? new Map<string, Row>()
        for (const row of result.rows) rows.set(JSON.stringify(row), row)
        seen.set(result.sql, rows)
        return replaceResultRows(result, [...rows.values()])
      }
    },
  ),
}

function defineColumnListMutant(
  summary: string,
  change: (rows: readonly Row[], notNullAt: number) => readonly Row[],
): ProxyMutant {
  return defineResultMutant(summary, (result) => {
    const { sql, columns = [], rows } = result
    const at = columns.findIndex(({ name }) => name === 'attnotnull' || name === 'not_null')
    if (at < 0 || columns[at]?.format !== 0 || !/\bpg_catalog\.pg_attribute\b/.test(sql))
      return result
    return replaceResultRows(result, change(rows, at))
  })
}

/** Matches the queries of psql's `\dt`, pgjdbc's getTables and SQLAlchemy's get_table_names. */
function isTableList({ sql }: StatementResult): boolean {
  return /pg_get_userbyid\(c\.relowner\)|\bAS TABLE_TYPE\b|\.relpersistence != \$3/.test(sql)
}
