import { EngineError, type EngineResult, type EngineSession } from '../../../src/lab/engine.js'
import { changesSchema, isDml } from '../../../src/sql/statement-classes.js'
import { statementKind } from '../../../src/sql/statement-kind.js'
import type { Applied, Replicated } from '../mistake.js'
import { findKeyword, findTable } from '../statements.js'
import { SKIPPED, tryQuery } from '../tables.js'
import type { Act } from './acts.js'
import { countRows } from './rows.js'

/** Whether the writes of a session's open transaction have changed anything. Unset without writes. */
const hasChanges = new WeakMap<EngineSession, boolean>()

/** If the next commit after failed DDL has writes but changes nothing, the node applies nothing more. */
export async function stallAfterFailedDdl(replicated: Replicated, act: Act): Applied {
  const { sql, parameters, session, shared } = replicated
  if (shared.has('stalled')) return SKIPPED
  if (session.status() !== 'T') hasChanges.delete(session)
  const kind = statementKind(sql)
  if (session.status() === 'E' || !(isDml(kind) || changesSchema(kind) || kind === 'COMMIT'))
    return undefined
  const result = await session.execute(sql, parameters).catch((error: unknown) => {
    if (error instanceof EngineError && changesSchema(kind)) shared.set('failed', sql)
    throw error
  })
  if (kind !== 'COMMIT')
    hasChanges.set(session, hasChanges.get(session) || !(await isEmpty(replicated, result)))
  if (session.status() !== 'I' || !hasChanges.has(session)) return result
  if (shared.delete('failed') && !hasChanges.get(session)) {
    shared.set('stalled', sql)
    act()
  }
  return result
}

/** Whether a write changed no rows, or a CREATE TABLE AS stored none. */
async function isEmpty(
  { sql, session, shared }: Replicated,
  result: EngineResult,
): Promise<boolean> {
  const kind = statementKind(sql)
  if (isDml(kind)) return countRows(result) === 0
  if (!shared.has('failed') || kind !== 'CREATE TABLE' || !findKeyword(sql, 'AS')) return false
  const rows = await tryQuery(session, `SELECT 1 FROM ${findTable(sql, 'TABLE').name} LIMIT 1`)
  return rows?.length === 0
}
