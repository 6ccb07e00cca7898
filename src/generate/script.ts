import { assert } from '../core/errors.js'
import type { Plan, SessionSpec, Step } from '../core/plan.js'
import { type Statement, statement } from '../core/statement.js'

type TransactionState = 'idle' | 'open'

/** A plan that is being written. */
export interface Script {
  readonly sessions: readonly SessionSpec[]
  readonly steps: Step[]
  readonly features: Set<string>
  readonly transactions: Map<string, TransactionState>
}

export function newScript(sessions: readonly SessionSpec[]): Script {
  const transactions = new Map(sessions.map(({ name }) => [name, 'idle' as TransactionState]))
  return { sessions, steps: [], features: new Set(), transactions }
}

export function send(script: Script, session: string, what: Statement | string): void {
  const sent = typeof what === 'string' ? statement(what) : what
  script.steps.push({ kind: 'statement', session, statement: sent })
}

/**
 * Sends BEGIN. If `postgres` is given, PostgreSQL receives that SQL instead. The session must not
 * have an open transaction.
 */
export function begin(script: Script, session: string, postgres?: string): void {
  assert(transactionOf(script, session) === 'idle', `session ${session} is in a transaction`)
  const more = postgres === undefined ? {} : { postgres }
  send(script, session, statement('BEGIN', { expect: 'ok', ...more }))
  script.transactions.set(session, 'open')
}

export function finish(script: Script, session: string, how: 'COMMIT' | 'ROLLBACK'): void {
  send(script, session, how)
  script.transactions.set(session, 'idle')
}

function transactionOf(script: Script, session: string): TransactionState {
  return script.transactions.get(session) ?? 'idle'
}

export function planFrom(script: Script): Plan {
  return {
    sessions: script.sessions,
    steps: script.steps,
    features: [...script.features].sort(),
  }
}
