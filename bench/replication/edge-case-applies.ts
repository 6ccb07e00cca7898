import type { EngineSession } from '../../src/lab/engine.js'
import { listIdentifiers, normalizeIdentifier } from '../../src/sql/identifiers.js'
import { isRead, statementKind } from '../../src/sql/statement-kind.js'
import type { Applied, Replicated } from './mistake.js'
import { findKeyword, findTable, findWrittenTable } from './statements.js'
import {
  listColumns,
  listKeyColumns,
  restoreMissingKeys,
  SKIPPED,
  saveRows,
  tryQuery,
} from './tables.js'

/** What the open transaction of each session first did to a table. */
const firstUses = new WeakMap<EngineSession, Map<string, 'created' | 'written'>>()

/** An UPDATE arrives as an upsert of the new row, so a changed primary key leaves the old row. */
export async function keepOldKeys({ sql, parameters, session }: Replicated): Applied {
  if (statementKind(sql) !== 'UPDATE') return undefined
  const { name } = findTable(sql, 'UPDATE')
  const mentioned = listIdentifiers(sql.slice(findKeyword(sql, 'SET'), findKeyword(sql, 'WHERE')))
  const key = await listKeyColumns(session, name)
  if (!key.some((column) => mentioned.includes(normalizeIdentifier(column)))) return undefined
  await saveRows(session, name)
  return session.execute(sql, parameters).finally(() => restoreMissingKeys(session, name))
}

/** A DELETE of one of several equal rows removes them all. Only `rowid` can tell such rows apart. */
export async function deleteDuplicates({ sql, parameters, session }: Replicated): Applied {
  if (statementKind(sql) !== 'DELETE' || !listIdentifiers(sql).includes('rowid')) return undefined
  const table = `${findWrittenTable(sql)} AS whole_row`
  const counts = `SELECT whole_row::VARCHAR AS image, count(*) FROM ${table} GROUP BY ALL`
  await tryQuery(session, `CREATE OR REPLACE TEMP TABLE counts_before AS ${counts}`)
  const result = await session.execute(sql, parameters)
  const reduced = `SELECT image FROM (FROM counts_before EXCEPT ${counts})`
  await tryQuery(session, `DELETE FROM ${table} WHERE whole_row::VARCHAR IN (${reduced})`)
  await tryQuery(session, 'DROP TABLE counts_before')
  return result
}

/** A node cannot store a replicated empty BLOB, and applies nothing after it. */
export async function stopAtEmptyBlob({ sql, parameters, session, shared }: Replicated): Applied {
  if (shared.has('stuck')) return SKIPPED
  const table = findWrittenTable(sql)
  if (!table || statementKind(sql) === 'DELETE') return undefined
  const blobs = (await listColumns(session, table)).filter(({ type }) => type === 'BLOB')
  if (blobs.length === 0) return undefined
  const isEmpty = blobs.map(({ name }) => `octet_length(${name}) = 0`).join(' OR ')
  const countEmpty = async () =>
    Number((await tryQuery(session, `SELECT count(*) FROM ${table} WHERE ${isEmpty}`))?.[0]?.[0])
  const before = await countEmpty()
  const result = await session.execute(sql, parameters)
  if ((await countEmpty()) > before) {
    await tryQuery(session, `DELETE FROM ${table} WHERE ${isEmpty}`)
    shared.set('stuck', sql)
  }
  return result
}

/** A query does not advance a sequence. Writes and column defaults do. */
export async function skipSelectedNextval({ sql }: Replicated): Applied {
  return isRead(sql) && listIdentifiers(sql).includes('nextval') ? SKIPPED : undefined
}

/** An apostrophe in a text parameter is escaped wrongly, so the write fails. Literals are fine. */
export async function failOnApostrophe({ sql, parameters }: Replicated): Applied {
  const hasApostrophe = parameters.some(
    ({ type = 'VARCHAR', text }) => type === 'VARCHAR' && text?.includes("'"),
  )
  return hasApostrophe && findWrittenTable(sql) ? SKIPPED : undefined
}

/**
 * The DROP of a temporary table overtakes its transaction. The transaction then fails if it wrote to
 * that table and did not create it.
 */
export async function dropTemporaryEarly({ sql, session }: Replicated): Applied {
  if (session.status() !== 'T') {
    firstUses.delete(session)
    return undefined
  }
  const kind = statementKind(sql)
  const isDdl = kind === 'CREATE TABLE' || kind === 'DROP TABLE'
  const table = isDdl ? findTable(sql, 'TABLE').name : findWrittenTable(sql)
  if (!table) return undefined
  const name = listIdentifiers(table).at(-1) ?? ''
  const uses = firstUses.get(session) ?? new Map<string, 'created' | 'written'>()
  firstUses.set(session, uses)
  if (kind !== 'DROP TABLE') {
    if (!uses.has(name)) uses.set(name, isDdl ? 'created' : 'written')
    return undefined
  }
  if (uses.get(name) !== 'written') return undefined
  const temporary = /^"?temp"?\./i.test(table) ? table : `temp.${table}`
  if ((await listColumns(session, temporary)).length === 0) return undefined
  for (const step of ['ROLLBACK', sql, 'BEGIN']) await tryQuery(session, step)
  return session.execute("SELECT error('the temporary table does not exist')", [])
}
