import type { Outcome } from '../../../src/core/outcome.js'
import type { Statement } from '../../../src/core/statement.js'
import type { Limits, Session, Target } from '../../../src/core/target.js'

/** Changes a target's outcome for one statement. `undefined` leaves it unchanged. */
export type Lie = (
  sql: string,
  outcome: Outcome,
  sent?: Statement,
  limits?: Limits,
) => Outcome | undefined

/** Wraps a real target with an injected bug, like a mutant. */
export function lyingTarget(target: Target, lie: Lie): Target {
  const open = async (...where: Parameters<Target['open']>): Promise<Session> => {
    const session = await target.open(...where)
    return {
      send: async (statement, limits) => {
        const reply = await session.send(statement, limits)
        const outcomes = reply.outcomes.map(
          (outcome) => lie(statement.sql, outcome, statement, limits) ?? outcome,
        )
        return { ...reply, outcomes }
      },
      cancel: () => session.cancel(),
      close: () => session.close(),
    }
  }
  return {
    facts: { ...target.facts, name: 'subject' },
    reset: (scope) => target.reset(scope),
    open,
    state: (scope) => target.state(scope),
    clean: (scope) => target.clean(scope),
    close: () => target.close(),
  }
}

/**
 * Wraps a real target so that it executes a different text than it was sent, to simulate ignored or
 * misread statements.
 */
export function mistakenTarget(target: Target, understood: (sql: string) => string): Target {
  const open = async (...where: Parameters<Target['open']>): Promise<Session> => {
    const session = await target.open(...where)
    return {
      send: (statement, limits) =>
        session.send({ ...statement, sql: understood(statement.sql) }, limits),
      cancel: () => session.cancel(),
      close: () => session.close(),
    }
  }
  return { ...lyingTarget(target, () => undefined), open }
}

/** Corrupts the cells of every column with this type. */
export function wrongCells(type: string, change: (cell: string) => string | null): Lie {
  return (_sql, outcome) => {
    if (outcome.kind !== 'rows') return undefined
    const isWrong = outcome.columns.map(
      (column) => column.type.kind === 'duckdb' && column.type.name === type,
    )
    const rows = outcome.rows.map((row) =>
      row.map((cell, at) => (cell !== null && isWrong[at] ? change(cell) : cell)),
    )
    return { ...outcome, rows }
  }
}

/** Combines several injected bugs. */
export function together(...lies: readonly Lie[]): Lie {
  return (sql, outcome, sent) => lies.reduce((told, lie) => lie(sql, told, sent) ?? told, outcome)
}
