import type { AllowedRows } from '../core/allowed-rows.js'
import type { Outcome, Reply, Rows } from '../core/outcome.js'
import type { Step } from '../core/plan.js'
import type { Statement } from '../core/statement.js'
import type { Limits } from '../core/target.js'
import { dropOriginal, isOriginalCursor } from '../sql/original.js'
import { takeRequiredParameters } from '../sql/parameters.js'
import type { DialectSession } from './dialect-session.js'

/**
 * Finds the other results that would be correct for a statement. `ask` sends further queries in the
 * same session.
 */
export interface AllowedRowsFinder {
  /** Whether `find` applies to a statement. This is decided before its result is known. */
  readonly mayAsk: (statement: Statement) => boolean
  readonly find: (
    statement: Statement,
    answer: Outcome | undefined,
    ask: (sql: string) => Promise<Rows | undefined>,
  ) => Promise<AllowedRows | undefined>
}

/** A helper query that takes longer is canceled, and the nondeterministic parts are then not compared. */
const ASK_MAX_MS = 2000

/**
 * Runs right after the statement, so that it sees the same data. It is skipped inside a
 * transaction, which a failed query would abort. A sorted cursor is the exception, because its query has just read all rows.
 */
export async function findAllowedRows(
  step: Step,
  { outcomes }: Reply,
  by: {
    readonly session: DialectSession | undefined
    readonly execution: {
      readonly allowedRows?: AllowedRowsFinder
      readonly limits: Limits
    }
  },
): Promise<AllowedRows | undefined> {
  const { session, execution } = by
  const finder = execution.allowedRows
  if (!finder || step.kind !== 'statement' || !session || outcomes.length !== 1) return undefined
  const statement = dropOriginal(step.statement)
  const isSortedCursor = isOriginalCursor(step.statement) && /\bORDER\s+BY\b/i.test(statement.sql)
  if (!session.isIdle && (!isSortedCursor || session.isAborted)) return undefined
  if (!finder.mayAsk(statement)) return undefined
  return finder.find(statement, outcomes[0], async (sql) => {
    const params = takeRequiredParameters(sql, statement.params)
    const delivery = params.length > 0 ? 'extended' : 'simple'
    const wire = session.isIdle ? { cancelAfterMs: ASK_MAX_MS } : undefined
    const reply = await session.session.send({ sql, params, delivery, wire }, execution.limits)
    const [answer] = reply.outcomes
    return answer?.kind === 'rows' ? answer : undefined
  })
}
