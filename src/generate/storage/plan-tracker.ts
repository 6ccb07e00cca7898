import type { Step } from '../../core/plan.js'
import { identifierName } from '../../sql/identifiers.js'
import { splitStatements } from '../../sql/split.js'
import { isCommitOrRollback, statementKind } from '../../sql/statement-kind.js'

export const NAME = String.raw`(\w+|"(?:[^"]|"")[^"]*(?:""[^"]*)*")(?![\w."])`
const CREATED = new RegExp(`^CREATE (?:OR REPLACE )?TABLE (?:IF NOT EXISTS )?${NAME}`, 'i')
const DROPPED = new RegExp(`^DROP TABLE (?:IF EXISTS )?${NAME}`, 'i')
const RENAMED = new RegExp(`^ALTER TABLE (?:IF EXISTS )?${NAME} RENAME TO ${NAME}`, 'i')

/** Follows a plan's transactions and tables. It assumes that DDL succeeds: reading a missing table is harmless. */
export class PlanTracker {
  /** Maps each table's unquoted name to the name as written in SQL. */
  readonly tables = new Map<string, string>()
  /** The sessions with an open transaction, and their uncommitted statements. */
  readonly busy = new Map<string, string[]>()

  follow(step: Step): void {
    const { session } = step
    if (step.kind === 'close') this.busy.delete(session)
    if (step.kind !== 'statement') return
    for (const { text } of splitStatements(step.statement.sql)) {
      const kind = statementKind(text)
      const pending = this.busy.get(session)
      if (kind === 'COMMIT') this.commit(pending ?? [])
      if (isCommitOrRollback(kind)) this.busy.delete(session)
      else if (pending) pending.push(text)
      else if (kind === 'BEGIN') this.busy.set(session, [])
      else this.commit([text])
    }
  }

  private commit(texts: readonly string[]): void {
    for (const text of texts) {
      const [, removed = DROPPED.exec(text)?.[1], added = CREATED.exec(text)?.[1]] =
        RENAMED.exec(text) ?? []
      if (removed) this.tables.delete(identifierName(removed))
      if (added) this.tables.set(identifierName(added), added)
    }
  }
}
