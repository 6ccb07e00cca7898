import type { AllowedRows } from '../core/allowed-rows.js'
import type { Outcome, Reply, Rows } from '../core/outcome.js'
import type { Step } from '../core/plan.js'
import type { Statement } from '../core/statement.js'
import type { Limits } from '../core/target.js'
import { dropOriginal } from '../sql/original.js'
import { takeRequiredParameters } from '../sql/parameters.js'
import { stripLimit } from '../sql/query-shape.js'
import { isRead } from '../sql/statement-kind.js'
import type { DialectSession } from './dialect-session.js'

/**
 * Finds the other results that would be correct for a statement. `ask` sends further queries in the
 * same session.
 */
export interface AllowedRowsFinder {
  /** Whether `find` applies to a statement. This is decided before its result is known. */
  readonly mayAsk: (statement: Statement) => boolean
  readonly find: (
    step: { readonly session: string; readonly statement: Statement },
    answer: Outcome | undefined,
    ask: (sql: string, how?: { readonly isLarge: boolean }) => Promise<Rows | undefined>,
  ) => Promise<AllowedRows | undefined>
  /** Called whenever a table may have changed. */
  readonly forgetRows: () => void
}

export interface AllowedRowsOptions {
  /** For the reference only: finds the other results that would have been correct. */
  readonly allowedRows?: AllowedRowsFinder
  /**
   * Whether that may happen for this query inside a transaction. A helper query that fails there aborts the
   * transaction, so the execution ends with `LookupAborted`. Default: never.
   */
  readonly mayAskInTransaction?: (sql: string) => boolean
}

/** A helper query has aborted a transaction of the reference, whose later results would be wrong. */
export class LookupAborted extends Error {
  override readonly name = 'LookupAborted'
  constructor(readonly sql: string) {
    super('a query for the valid rows of a result has aborted a transaction of the reference')
  }
}

/** A helper query that takes longer is canceled, and the nondeterministic parts are then not compared. */
const ASK_MAX_MS = 2000

/** Runs right after the statement, so that it sees the same data. Throws LookupAborted. */
export async function findAllowedRows(
  step: Step,
  { outcomes }: Reply,
  by: {
    readonly session: DialectSession | undefined
    readonly execution: AllowedRowsOptions & { readonly limits: Limits }
  },
): Promise<AllowedRows | undefined> {
  const { session, execution } = by
  const finder = execution.allowedRows
  if (!finder) return undefined
  if (step.kind !== 'statement' || !isRead(step.statement.sql)) finder.forgetRows()
  if (step.kind !== 'statement' || !session || outcomes.length !== 1) return undefined
  const statement = dropOriginal(step.statement)
  if (session.isAborted || !finder.mayAsk(statement)) return undefined
  if (!session.isIdle && !execution.mayAskInTransaction?.(statement.sql)) return undefined
  return finder.find(step, outcomes[0], async (sql, how) => {
    const params = takeRequiredParameters(sql, statement.params)
    const delivery = params.length > 0 ? 'extended' : 'simple'
    // A cancel request would abort a transaction.
    const wire = session.isIdle && !how?.isLarge ? { cancelAfterMs: ASK_MAX_MS } : undefined
    const reply = await session.session.send({ sql, params, delivery, wire }, execution.limits)
    if (!session.isIdle && reply.status !== 'T' && !execution.limits.signal?.aborted)
      throw new LookupAborted(statement.sql)
    const [answer] = reply.outcomes
    return answer?.kind === 'rows' ? answer : undefined
  })
}

/** After this many aborted executions, nothing more is asked inside transactions. */
const ABORTS_MAX = 4

/** Repeats an execution without the helper queries that have aborted one of its transactions. */
export async function repeatAfterAbortedLookup<T>(
  execute: (mayAskInTransaction: (sql: string) => boolean, isFirst: boolean) => Promise<T>,
): Promise<T> {
  const failed = new Set<string>()
  const mayAsk = (sql: string): boolean => failed.size < ABORTS_MAX && !failed.has(stripLimit(sql))
  for (;;) {
    try {
      return await execute(mayAsk, failed.size === 0)
    } catch (error) {
      if (!(error instanceof LookupAborted)) throw error
      failed.add(stripLimit(error.sql))
    }
  }
}
