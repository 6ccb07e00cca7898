import { statementKind } from '../../../src/sql/statement-kind.js'
import { tokenizeWithDepth } from '../../../src/sql/token-depth.js'
import type { Applied, Replicated } from '../mistake.js'
import { findKeyword, findTable, locateTable } from '../statements.js'
import { SKIPPED, tryQuery } from '../tables.js'
import { resolveTable } from './catalog.js'
import { applyWithMarks, type Target } from './table-marks.js'

/** Once a table has gained a column, the changes to its rows are ignored. */
export const IGNORE_WIDENED_TABLE = applyWithMarks<true>({
  markAltered: (before, after) => after.columnCount > before.columnCount || undefined,
  write: async (_, { mark }) => (mark ? SKIPPED : undefined),
})

/** A primary key that is added later goes unnoticed, so an UPDATE adds rows instead of replacing them. */
export const MISS_ADDED_KEY = applyWithMarks<true>({
  markAltered: (before, after) => (after.hasKey && !before.hasKey) || undefined,
  write: appendUpdatedRows,
})

/** A DELETE of part of a renamed table goes to the table that now has its original name. */
export const DELETE_BY_ORIGINAL_NAME = applyWithMarks<string>({
  markAltered: (before, after) => (after.path === before.path ? undefined : before.path),
  write: redirectDelete,
})

/** After n rows were deleted, an UPDATE of all remaining rows misses the last n. */
export const UPDATE_TOO_FEW = applyWithMarks<number>({ write: shortenUpdate })

async function appendUpdatedRows(
  { sql, parameters, session }: Replicated,
  { name, mark, setMark }: Target<true>,
): Applied {
  if (!mark || statementKind(sql) !== 'UPDATE') return undefined
  const path = (await resolveTable(session, name))?.path
  await tryQuery(session, `CREATE OR REPLACE TEMP TABLE rows_before AS FROM ${path}`)
  try {
    const result = await session.execute(sql, parameters)
    const replaced = `FROM rows_before EXCEPT ALL FROM ${path}`
    if (!(await tryQuery(session, `SELECT 1 FROM (${replaced}) LIMIT 1`))?.length) return result
    // DuckDB cannot drop a primary key, and the key would reject the second version of a row.
    await tryQuery(
      session,
      `CREATE OR REPLACE TABLE ${path} AS FROM ${path} UNION ALL (${replaced})`,
    )
    await setMark(true)
    return result
  } finally {
    await tryQuery(session, 'DROP TABLE IF EXISTS temp.rows_before')
  }
}

async function redirectDelete(
  { sql, parameters, session }: Replicated,
  { mark: original }: Target<string>,
): Applied {
  if (!original || statementKind(sql) !== 'DELETE' || !findKeyword(sql, 'WHERE')) return undefined
  if (!(await resolveTable(session, original))) return undefined
  const { start, end } = locateTable(sql, 'FROM')
  const rest = sql.slice(end)
  const hasAlias = !['WHERE', 'USING'].includes(tokenizeWithDepth(rest)[0]?.word ?? '')
  const alias = hasAlias ? '' : ` AS ${tokenizeWithDepth(sql.slice(start, end)).at(-1)?.token.text}`
  return session.execute(`${sql.slice(0, start)}${original}${alias} ${rest}`, parameters)
}

async function shortenUpdate(
  { sql, parameters, session }: Replicated,
  { mark: deleted = 0, setMark }: Target<number>,
): Applied {
  const kind = statementKind(sql)
  if (kind === 'DELETE') {
    const result = await session.execute(sql, parameters)
    const count = result.affected ?? result.rows.length
    if (count > 0) await setMark(deleted + count)
    return result
  }
  if (deleted === 0) return undefined
  const applied = kind === 'UPDATE' ? spareLastRows(sql, deleted) : sql
  const result = await session.execute(applied, parameters)
  await setMark(undefined)
  return result
}

/** Rewrites an UPDATE so that it skips the table's last rows if it matches every row. */
function spareLastRows(sql: string, count: number): string {
  const { name, alias } = findTable(sql, 'UPDATE')
  const update = sql.slice(0, findKeyword(sql, 'RETURNING'))
  const where = findKeyword(update, 'WHERE')
  const head = update.slice(0, where)
  const condition = where === undefined ? 'true' : update.slice(where + 'WHERE'.length)
  const from = tokenizeWithDepth(head).find(
    ({ word, depth }, at, all) =>
      word === 'FROM' && depth === 0 && all[at - 1]?.word !== 'DISTINCT',
  )
  const joined = from ? `, ${head.slice(from.token.start + 'FROM'.length)}` : ''
  const matched = `SELECT count(DISTINCT ${alias}.rowid) FROM ${name} AS ${alias}${joined}
    WHERE ${condition}\n`
  const isSpared = `(${matched}) = (SELECT count(*) FROM ${name})
    AND ${alias}.rowid IN (SELECT rowid FROM ${name} ORDER BY rowid DESC LIMIT ${count})`
  return `${head}\nWHERE (${condition}\n) AND NOT (${isSpared}) ${sql.slice(update.length)}`
}
