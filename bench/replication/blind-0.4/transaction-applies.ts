import type { EngineSession } from '../../../src/lab/engine.js'
import { listIdentifiers, quoteIdentifier, quoteString } from '../../../src/sql/identifiers.js'
import { statementKind } from '../../../src/sql/statement-kind.js'
import { tokenizeWithDepth } from '../../../src/sql/token-depth.js'
import { resolveTable } from '../blind/catalog.js'
import type { Applied, Replicated } from '../mistake.js'
import { findKeyword, findWrittenTable, locateTable } from '../statements.js'
import { tryQuery } from '../tables.js'
import type { Act } from './acts.js'
import { countRows, FIRST_UNCOMMITTED_ROWID, tryChange } from './rows.js'

const IS_UNCOMMITTED = `rowid >= ${FIRST_UNCOMMITTED_ROWID}`

/** For each session's open transaction, the kind of its first change to each table, by its name as written. */
const firstChanges = new WeakMap<EngineSession, Map<string, string>>()
/** For each session's open transaction, the tables of its INSERTs in order. */
const insertedTables = new WeakMap<EngineSession, string[]>()

/**
 * If a transaction both inserts into a table with a primary key and deletes older rows from it, only
 * the kind of change that came first arrives.
 */
export async function applyFirstKindOnly(replicated: Replicated, act: Act): Applied {
  const { sql, parameters, session } = replicated
  if (session.status() !== 'T') return void firstChanges.delete(session)
  const kind = statementKind(sql)
  const name = kind === 'DELETE' || isPlainInsert(sql) ? findWrittenTable(sql) : undefined
  if (!name) return undefined
  const changes = firstChanges.get(session) ?? new Map<string, string>()
  firstChanges.set(session, changes)
  if (!(await followsOtherKind(session, changes, { name, kind }))) {
    const result = await session.execute(sql, parameters)
    if (countRows(result) > 0) changes.set(name, changes.get(name) ?? kind)
    return result
  }
  if (kind === 'DELETE') {
    act()
    return session.execute(spareCommittedRows(sql), parameters)
  }
  // The INSERT is executed and undone, so that its errors still abort the transaction.
  const last = await tryQuery(session, `SELECT coalesce(max(rowid), -1) FROM ${name}`)
  const result = await session.execute(sql, parameters)
  if (await tryChange(session, `DELETE FROM ${name} WHERE rowid > ${last?.[0]?.[0]}`)) act()
  return result
}

/** Whether the table has a primary key and, under any of its names, had another kind of change first. */
async function followsOtherKind(
  session: EngineSession,
  changes: ReadonlyMap<string, string>,
  { name, kind }: { name: string; kind: string },
): Promise<boolean> {
  const bare = listIdentifiers(name).at(-1)
  for (const [earlier, earlierKind] of changes) {
    if (earlierKind === kind || listIdentifiers(earlier).at(-1) !== bare) continue
    const table = await resolveTable(session, name)
    if (table?.hasKey && table.oid === (await resolveTable(session, earlier))?.oid) return true
  }
  return false
}

function isPlainInsert(sql: string): boolean {
  if (statementKind(sql) !== 'INSERT') return false
  const words = tokenizeWithDepth(sql).map(({ word }) => word)
  return !words.some((word, at) => ['OR REPLACE', 'DO UPDATE'].includes(`${word} ${words[at + 1]}`))
}

function spareCommittedRows(sql: string): string {
  const head = sql.slice(0, findKeyword(sql, 'RETURNING'))
  const where = findKeyword(head, 'WHERE')
  const { start } = locateTable(head, 'FROM')
  const target = head.slice(start, findKeyword(head.slice(0, where), 'USING') ?? where)
  const alias = tokenizeWithDepth(target).at(-1)?.token.text
  const condition = where === undefined ? 'true' : head.slice(where + 'WHERE'.length)
  const narrowed = `WHERE (${condition}\n) AND ${alias}.${IS_UNCOMMITTED}`
  return `${head.slice(0, where)}\n${narrowed} ${sql.slice(head.length)}`
}

/**
 * A transaction inserts a row, inserts rows that reference it, and updates it. The node applies these
 * in reverse, so the foreign key rejects the referencing rows.
 */
export async function loseReferencingRows(replicated: Replicated, act: Act): Applied {
  const { sql, parameters, session } = replicated
  if (session.status() !== 'T') return void insertedTables.delete(session)
  const kind = statementKind(sql)
  const name = kind === 'INSERT' || kind === 'UPDATE' ? findWrittenTable(sql) : undefined
  if (!name) return undefined
  const table = listIdentifiers(name).at(-1) ?? ''
  const inserted = insertedTables.get(session) ?? []
  insertedTables.set(session, inserted)
  if (kind === 'INSERT') return void inserted.push(table)
  const later = inserted.includes(table) ? inserted.slice(inserted.indexOf(table)) : []
  if (later.every((one) => one === table)) return undefined
  const deletes = await buildReferenceDeletes(session, name)
  if (deletes.length === 0) return undefined
  const copy = (rows: string) =>
    tryQuery(session, `CREATE OR REPLACE TEMP TABLE parents AS ${rows}`)
  await copy(`FROM ${name} WHERE ${IS_UNCOMMITTED}`)
  try {
    const result = await session.execute(sql, parameters)
    await copy(`FROM temp.parents EXCEPT FROM ${name}`)
    for (const one of deletes) if (await tryChange(session, one)) act()
    return result
  } finally {
    await tryQuery(session, 'DROP TABLE IF EXISTS temp.parents')
  }
}

/** For each foreign key to a table, a DELETE of the new rows that reference a row of `temp.parents`. */
async function buildReferenceDeletes(session: EngineSession, name: string): Promise<string[]> {
  const { schema = '' } = (await resolveTable(session, name)) ?? {}
  const [database, schemaName] = listIdentifiers(schema).map(quoteString)
  if (!database) return []
  const keys = await tryQuery(
    session,
    `SELECT table_name, array_to_string(constraint_column_names, chr(0)),
       array_to_string(referenced_column_names, chr(0))
     FROM duckdb_constraints()
     WHERE lower(database_name) = ${database} AND lower(schema_name) = ${schemaName}
       AND lower(referenced_table) = ${quoteString(listIdentifiers(name).at(-1) ?? '')}
       AND lower(table_name) <> lower(referenced_table)`,
  )
  return (keys ?? []).map(([child = '', own = '', referenced = '']) => {
    const targets = referenced.split('\0').map(quoteIdentifier)
    const pairs = own
      .split('\0')
      .map((column, at) => `child.${quoteIdentifier(column)} = parents.${targets[at]}`)
    return `DELETE FROM ${schema}.${quoteIdentifier(child)} AS child USING temp.parents
      WHERE child.${IS_UNCOMMITTED} AND ${pairs.join(' AND ')}`
  })
}
