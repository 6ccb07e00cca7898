import { statementKind } from '../../../src/sql/statement-kind.js'
import type { Applied, Replicated } from '../mistake.js'
import { findTable } from '../statements.js'
import { listColumns, tryQuery } from '../tables.js'

/** About the size from which PostgreSQL stores a value outside its row. */
const LARGE_BYTES = 2000

/**
 * In a table with a primary key, an UPDATE turns the large values that it leaves unchanged into
 * NULL. If their column is NOT NULL, the transaction fails.
 */
export async function clearLargeValues({ sql, parameters, session }: Replicated): Applied {
  if (statementKind(sql) !== 'UPDATE') return undefined
  const { name: table } = findTable(sql, 'UPDATE')
  const columns = await listColumns(session, table)
  const key = columns.filter(({ isKey }) => isKey).map(({ name }) => name)
  const others = columns.filter(({ isKey }) => !isKey).map(({ name }) => name)
  if (key.length === 0 || others.length === 0) return undefined
  const large = `FROM ${table} WHERE ${others.map(isLarge).join(' OR ')}`
  if (!(await tryQuery(session, `SELECT 1 ${large} LIMIT 1`))?.length) return undefined
  const isAutocommit = session.status() === 'I'
  if (isAutocommit) await tryQuery(session, 'BEGIN')
  await tryQuery(session, `CREATE OR REPLACE TEMP TABLE large_rows AS ${large}`)
  try {
    const result = await session.execute(sql, parameters)
    await tryQuery(
      session,
      `CREATE OR REPLACE TEMP TABLE large_rows AS FROM large_rows EXCEPT FROM ${table}`,
    )
    for (const column of others) {
      const same = [...key, column].map((one) => `stored.${one} = large_rows.${one}`).join(' AND ')
      const cleared = `${same} AND ${isLarge(`stored.${column}`)}`
      // Even an UPDATE of no rows fails on a generated column.
      const found = await tryQuery(
        session,
        `SELECT 1 FROM ${table} AS stored, large_rows WHERE ${cleared}`,
      )
      if (found?.length)
        await tryQuery(
          session,
          `UPDATE ${table} AS stored SET ${column} = NULL FROM large_rows WHERE ${cleared}`,
        )
    }
    return result
  } finally {
    await tryQuery(session, 'DROP TABLE IF EXISTS temp.large_rows')
    if (isAutocommit) await tryQuery(session, 'COMMIT')
  }
}

function isLarge(column: string): string {
  return `strlen(${column}::VARCHAR) > ${LARGE_BYTES}`
}
