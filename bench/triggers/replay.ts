import type { EngineSession } from '../../src/lab/engine.js'
import { openLocalEngine } from '../../src/lab/local-engine.js'
import { normalizeIdentifier } from '../../src/sql/identifiers.js'
import { significantTokens, wordOf } from '../../src/sql/lexer.js'
import { statementKind } from '../../src/sql/statement-kind.js'
import {
  type Definition,
  findTableName,
  readDefinition,
  readRows,
  subtractRows,
} from './read-table.js'
import type { Recorded } from './recorder.js'
import type { Executed, Table } from './trigger.js'

type Pending = Omit<Executed, 'outcome'> & { outcome: Executed['outcome'] }

const KEEPS_DEFINITIONS = new Set(['SELECT', 'INSERT', 'UPDATE', 'DELETE', 'MERGE', 'TRUNCATE'])

/**
 * Executes a recording again on one DuckDB, and reads each table before and after its statement.
 * A statement counts as committed only if it succeeded both times.
 */
export async function replay(log: readonly Recorded[]): Promise<readonly Executed[]> {
  const engine = await openLocalEngine({ path: ':memory:', folders: [] })
  const sessions = new Map<number, { session: EngineSession; open: Pending[] }>()
  const definitions = new Map<string, Definition | undefined>()
  const history: Pending[] = []
  for (const recorded of log) {
    const { session: id, sql, parameters = [] } = recorded
    const state = sessions.get(id) ?? { session: await engine.open(), open: [] }
    const { session, open } = state
    sessions.set(id, state)
    if (sql === undefined) {
      await session.close()
      continue
    }
    const words = significantTokens(sql)
      .map((token) => (token.kind === 'word' ? wordOf(token) : token.text))
      .join(' ')
    const [kind = ''] = statementKind(sql).split(' ')
    const read = async (name: readonly string[] | undefined): Promise<Table | undefined> => {
      if (!name || session.status() === 'E') return undefined
      const key = JSON.stringify([id, name])
      if (!definitions.has(key)) definitions.set(key, await readDefinition(session, name))
      const definition = definitions.get(key)
      return definition && readRows(session, definition).catch(() => ({ ...definition, rows: [] }))
    }
    const name = findTableName(sql, words)
    const status = session.status()
    const before = await read(name)
    let { error } = recorded
    let rowCount = 0
    const isSkipped = error ? status === 'I' : kind === 'SELECT' && !words.includes('NEXTVAL')
    try {
      if (!isSkipped) rowCount = (await session.execute(sql, parameters)).affected ?? 0
    } catch (thrown) {
      error ??= (thrown as Error).message
    }
    if (!KEEPS_DEFINITIONS.has(kind)) definitions.clear()
    const renamed = /^ALTER TABLE .* RENAME TO (.+?)(?: ;)?$/s.exec(words)?.[1]
    const newName = renamed && name?.with(0, normalizeIdentifier(renamed))
    const after = error ? undefined : await read(newName || name)
    const executed: Pending = {
      ...{ sql, words, kind, error, rowCount, before, after, session: id, node: recorded.node },
      parameters: parameters.map(({ text }) => text),
      isInBatch: recorded.isInBatch ?? false,
      isInTransaction: status !== 'I',
      outcome: error ? 'failed' : 'rolled-back',
      added: subtractRows(after, before),
      removed: error ? [] : subtractRows(before, after),
    }
    history.push(executed)
    if (!error) open.push(executed)
    if (session.status() !== 'I') continue
    const isCommitted = !error && status !== 'E' && kind !== 'ROLLBACK'
    for (const one of open.splice(0)) if (isCommitted) one.outcome = 'committed'
  }
  await engine.close()
  return history
}
