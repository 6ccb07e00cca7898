import type { Step } from '../../core/plan.js'
import { identifierName } from '../../sql/identifiers.js'
import { splitStatements } from '../../sql/split.js'
import { isCommitOrRollback, statementKind } from '../../sql/statement-kind.js'

export const NAME = String.raw`(\w+|"(?:[^"]|"")+")(?![\w."])`
const CREATED = new RegExp(`^CREATE (?:OR REPLACE )?TABLE (?:IF NOT EXISTS )?${NAME}`, 'i')
const DROPPED = new RegExp(`^DROP TABLE (?:IF EXISTS )?${NAME}`, 'i')
const RENAMED = new RegExp(`^ALTER TABLE (?:IF EXISTS )?${NAME} RENAME TO ${NAME}`, 'i')

/** Follows a plan's transactions and tables. It assumes that DDL succeeds: reading a missing table is harmless. */
export class PlanTracker {
  /** Maps each table's unquoted name to the name as written in SQL. */
  readonly tables = new Map<string, string>()
  /** The sessions with an open transaction. */
  readonly busy = new Set<string>()

  follow(step: Step): void {
    if (step.kind === 'close') this.busy.delete(step.session)
    if (step.kind !== 'statement') return
    for (const { text } of splitStatements(step.statement.sql)) {
      const kind = statementKind(text)
      if (kind === 'BEGIN') this.busy.add(step.session)
      if (isCommitOrRollback(kind)) this.busy.delete(step.session)
      const [, removed = DROPPED.exec(text)?.[1], added = CREATED.exec(text)?.[1]] =
        RENAMED.exec(text) ?? []
      if (removed) this.tables.delete(identifierName(removed))
      if (added) this.tables.set(identifierName(added), added)
    }
  }
}
