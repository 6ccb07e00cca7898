import type { Column, Outcome, Reply, Row, Rows } from '../core/outcome.js'

export const DONE: Outcome = { kind: 'done', affected: undefined }

export const EMPTY_REPLY: Reply = { outcomes: [], status: undefined }

/** The part of a record that says that its step was never sent. */
export const NOT_RUN = { ...EMPTY_REPLY, invokedNs: 0n, completedNs: 0n }

export function replyWith(outcome: Outcome, status?: Reply['status']): Reply {
  return { outcomes: [outcome], status }
}

/** The reply to a statement that goldeneye does not send. */
export function withhold(message: string, status?: Reply['status']): Reply {
  return replyWith({ kind: 'error', errorClass: 'not-sent', message }, status)
}

/** A result that goldeneye itself gives to a client. `types` has the type of each column by its name. */
export function buildRows(types: Readonly<Record<string, string>>, rows: readonly Row[]): Rows {
  const columns = Object.entries(types).map(
    ([name, type]): Column => ({ name, type: { kind: 'duckdb', name: type } }),
  )
  return { kind: 'rows', columns, rows }
}
