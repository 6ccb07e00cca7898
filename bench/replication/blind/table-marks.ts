import type { EngineSession } from '../../../src/lab/engine.js'
import { listIdentifiers } from '../../../src/sql/identifiers.js'
import { statementKind } from '../../../src/sql/statement-kind.js'
import { tokenizeWithDepth } from '../../../src/sql/token-depth.js'
import type { Applied, Replicated } from '../mistake.js'
import { findTable, findWrittenTable, locateTable } from '../statements.js'
import { resolveTable, type Table } from './catalog.js'

/** A mistake that depends on what happened to a table earlier, which it records as a mark. */
export interface MarkRule<Mark> {
  /** Returns the mark that an ALTER TABLE gives a table that has none. */
  readonly markAltered?: (before: Table, after: Table) => Mark | undefined
  /** Applies an INSERT, UPDATE, DELETE or MERGE. */
  readonly write: (replicated: Replicated, target: Target<Mark>) => Applied
}

export interface Target<Mark> {
  /** As written in the statement. */
  readonly name: string
  readonly mark: Mark | undefined
  readonly setMark: (mark: Mark | undefined) => Promise<void>
}

/** Builds an `apply` hook. Marks follow a table through ALTER TABLE, and are undone by a rollback. */
export function applyWithMarks<Mark>(rule: MarkRule<Mark>): (replicated: Replicated) => Applied {
  const nodes = new WeakMap<Replicated['shared'], TableMarks<Mark>>()
  return async (replicated) => {
    const { sql, parameters, session, shared } = replicated
    const marks = nodes.get(shared) ?? new TableMarks<Mark>()
    nodes.set(shared, marks)
    if (session.status() !== 'T') marks.discard(session)
    if (session.status() === 'E') return undefined
    const kind = statementKind(sql)
    if (kind === 'ALTER TABLE') return alter(replicated, marks, rule)
    if (kind === 'COMMIT' && marks.hasUncommitted(session)) {
      const result = await session.execute(sql, parameters)
      marks.commit(session)
      return result
    }
    const name = findWrittenTable(sql)
    if (!name) return undefined
    const mark = await marks.get(session, name)
    return rule.write(replicated, { name, mark, setMark: (next) => marks.set(session, name, next) })
  }
}

async function alter<Mark>(
  { sql, parameters, session }: Replicated,
  marks: TableMarks<Mark>,
  { markAltered }: MarkRule<Mark>,
): Applied {
  const { name } = findTable(sql, 'TABLE')
  const before = await resolveTable(session, name)
  if (!before) return undefined
  const earlier = await marks.get(session, name)
  const result = await session.execute(sql, parameters)
  const [action, to, renamed] = tokenizeWithDepth(sql.slice(locateTable(sql, 'TABLE').end))
  const isRenamed = action?.word === 'RENAME' && to?.word === 'TO'
  const path = isRenamed ? `${before.schema}.${renamed?.token.text}` : before.path
  const after = await resolveTable(session, path)
  const mark = earlier ?? (after && markAltered?.(before, after))
  if (mark !== undefined) await marks.set(session, path, mark)
  return result
}

/** One node's marks, by the oid of the table. */
class TableMarks<Mark> {
  private readonly committed = new Map<string, Mark | undefined>()
  private readonly uncommitted = new WeakMap<EngineSession, Map<string, Mark | undefined>>()
  /** The unqualified names that ever had a mark. Other names need no look-up in the catalog. */
  private readonly names = new Set<string | undefined>()

  async get(session: EngineSession, name: string): Promise<Mark | undefined> {
    if (!this.names.has(listIdentifiers(name).at(-1))) return undefined
    const { oid = '' } = (await resolveTable(session, name)) ?? {}
    const own = this.uncommitted.get(session)
    return (own?.has(oid) ? own : this.committed).get(oid)
  }

  async set(session: EngineSession, name: string, mark: Mark | undefined): Promise<void> {
    const table = await resolveTable(session, name)
    if (!table) return
    this.names.add(listIdentifiers(name).at(-1))
    const own = this.uncommitted.get(session) ?? new Map<string, Mark | undefined>()
    this.uncommitted.set(session, own.set(table.oid, mark))
    if (session.status() === 'I') this.commit(session)
  }

  hasUncommitted(session: EngineSession): boolean {
    return this.uncommitted.has(session)
  }

  commit(session: EngineSession): void {
    for (const [oid, mark] of this.uncommitted.get(session) ?? []) this.committed.set(oid, mark)
    this.discard(session)
  }

  discard(session: EngineSession): void {
    this.uncommitted.delete(session)
  }
}
