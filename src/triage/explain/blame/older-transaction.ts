import type { Evidence } from '../../../core/history.js'
import { statementsOf } from '../../../core/plan.js'
import { statement } from '../../../core/statement.js'
import { IN_PROCESS, type Limits } from '../../../core/target.js'
import type { ExecutionObserver } from '../../../execute/execute.js'
import { isRead } from '../../../sql/statement-kind.js'

/**
 * DuckDB starts a transaction when it first uses the database, and only a transaction that has
 * written blocks a CHECKPOINT.
 */
const OPENING = ['BEGIN', 'CREATE TABLE goldeneye_older (i INTEGER)']

/**
 * Keeps a transaction open while a plan runs, as any client of a shared server may. DuckDB then keeps old versions of the plan's
 * rows, which can make CREATE INDEX and ALTER TABLE fail. The session ends with the plan's scope. Undefined if the
 * plan only reads, or if the reference is a server on which the transaction would disturb others.
 */
export function holdOlderTransaction(
  { plan, reference }: Evidence,
  limits: Limits,
): ExecutionObserver | undefined {
  const isOwn = reference.target.profile === 'duckdb' && reference.target.address === IN_PROCESS
  if (!isOwn || statementsOf(plan).every(({ sql }) => isRead(sql))) return undefined
  return {
    before: async ({ target, scope, records }) => {
      if (records.length > 0) return
      const session = await target.open('any', scope)
      for (const sql of OPENING) await session.send(statement(sql), limits)
    },
  }
}
