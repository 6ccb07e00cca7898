import { listVolatileWrites } from '../../../src/lab/statement/bind-volatile.js'
import { isDml } from '../../../src/sql/statement-classes.js'
import { statementKind } from '../../../src/sql/statement-kind.js'
import { resolveTable } from '../blind/catalog.js'
import type { Applied, Replicated } from '../mistake.js'
import { findKeyword, findTable, findWrittenTable } from '../statements.js'
import { listColumns, tryQuery } from '../tables.js'
import type { Act } from './acts.js'
import { countRows, tryChange } from './rows.js'

/** Each node reads its own clock for the date and time functions in a statement that stores rows. */
export function logClockReads(sql: string, act: Act): boolean {
  if (!listVolatileWrites(sql).some(({ kind }) => kind === 'now')) return false
  const kind = statementKind(sql)
  const storesRows = isDml(kind) || (kind === 'CREATE TABLE' && !!findKeyword(sql, 'AS'))
  if (storesRows) act()
  return storesRows
}

/** A node cannot apply an UPDATE that changes rows, and loses the transaction that contains it. */
export async function failUpdates({ sql, parameters, session }: Replicated, act: Act): Applied {
  if (statementKind(sql) !== 'UPDATE' || session.status() === 'E') return undefined
  const table = await resolveTable(session, findTable(sql, 'UPDATE').name)
  if (!table || table.path.startsWith('"temp".')) return undefined
  const isAutocommit = session.status() === 'I'
  if (isAutocommit) await tryQuery(session, 'BEGIN')
  try {
    const result = await session.execute(sql, parameters)
    if (countRows(result) === 0) return result
    act()
    return await session.execute("SELECT error('no such row')", [])
  } finally {
    if (isAutocommit) await tryQuery(session, 'ROLLBACK')
  }
}

/** The geometries in inserted and updated rows arrive as NULL. Those in a table's first copy are intact. */
export async function clearGeometries({ sql, parameters, session }: Replicated, act: Act): Applied {
  const table = statementKind(sql) === 'DELETE' ? undefined : findWrittenTable(sql)
  if (!table) return undefined
  const columns = (await listColumns(session, table)).filter(({ type }) =>
    /^GEOMETRY(?:\(.*\))?$/s.test(type),
  )
  if (columns.length === 0) return undefined
  const target = `${table} AS whole_row`
  const image = 'hash(rowid, whole_row::VARCHAR)'
  await tryQuery(session, `CREATE OR REPLACE TEMP TABLE images AS SELECT ${image} FROM ${target}`)
  try {
    const result = await session.execute(sql, parameters)
    const cleared = columns.map(({ name }) => `${name} = NULL`).join(', ')
    const isPresent = columns.map(({ name }) => `${name} IS NOT NULL`).join(' OR ')
    const isNew = `${image} NOT IN (FROM temp.images)`
    const update = `UPDATE ${target} SET ${cleared} WHERE (${isPresent}) AND ${isNew}`
    if ((await tryChange(session, update)) > 0) act()
    return result
  } finally {
    await tryQuery(session, 'DROP TABLE IF EXISTS temp.images')
  }
}
