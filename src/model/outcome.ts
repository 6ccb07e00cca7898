import type { ErrorClass } from './error-class.js'

/**
 * DuckDB's own spelling, or PostgreSQL's RowDescription. `isUnasked`: the client has asked for text. `isRead`: the cells are
 * canonical text, whatever came.
 */
export type DeclaredType =
  | { readonly kind: 'duckdb'; readonly name: string }
  | {
      readonly kind: 'pg'
      readonly oid: number
      readonly modifier: number
      readonly format?: 'binary'
      readonly isUnasked?: true
      readonly isRead?: true
    }

export interface Column {
  readonly name: string
  readonly type: DeclaredType
}

/** Canonical text in process; over the protocol as it was sent, in binary a character for each byte. Null is NULL. */
export type Cell = string | null

export type Row = readonly Cell[]

/** Everything that an endpoint can answer to one statement. Errors are data, not exceptions. */
export type Outcome = Rows | Done | Failure | Violation | Unknown

export interface Rows {
  readonly kind: 'rows'
  readonly columns: readonly Column[]
  readonly rows: readonly Row[]
  /** The command tag without its counts, where the protocol has one: `SELECT`, `INSERT`. */
  readonly tag?: string
  /** The number of rows in the command tag; absent where the tag has none, or where the rows were fetched in pages. */
  readonly count?: number
}

export interface Done {
  readonly kind: 'done'
  /** The number of rows changed; undefined where the statement does not count rows. */
  readonly affected: number | undefined
  readonly tag?: string
}

export interface Failure {
  readonly kind: 'error'
  readonly errorClass: ErrorClass
  /** Five characters; absent where the endpoint does not send one. */
  readonly sqlstate?: string
  readonly message: string
  /** The error came over the protocol without a SQLSTATE, although the protocol requires one in every error. */
  readonly lacksSqlstate?: true
  /** The statement was executed, and goldeneye cannot read what it gave. It says nothing about the other side. */
  readonly isUnread?: true
}

/** The endpoint violated the protocol: a wrong length, text that is not UTF-8, more columns than it described, ... */
export interface Violation {
  readonly kind: 'violation'
  /** Part of finding ids, so its wording is frozen. compat/outcomes.ts decodes it. */
  readonly what: string
  /** The first bytes of the message (256 at most), in lower-case hexadecimal. */
  readonly hex: string
  /** The client's message whose answer was due in its place, such as `Describe`. */
  readonly unanswered?: string
}

/** Nobody knows whether the statement was executed. No code may assume either. */
export interface Unknown {
  readonly kind: 'unknown'
  readonly reason: 'timeout' | 'connection-lost' | 'crash'
  readonly detail: string
  /** False where the statement was not sent, because the connection had been lost before. */
  readonly isSent?: false
  /** The endpoint still listens, but its database answers nothing until it is started again. */
  readonly isInvalidated?: true
  /** False where the endpoint has let nobody open this session. No statement has caused that. */
  readonly isOpened?: false
  /** goldeneye closed the connection, because the answer was larger than it keeps in memory. */
  readonly isTooLarge?: true
  /** The time of the run was over before the endpoint had answered, which says nothing about the endpoint. */
  readonly isCut?: true
}

export const UNFINISHED = 'the answer begins and does not end'

/** For a statement that is given up now: because it took too long, or because the time of the run is over. */
export function lateAnswer(
  limits: {
    readonly timeoutMs: number
    readonly signal?: AbortSignal
  },
  hasBegun = false,
): Unknown {
  const late = { kind: 'unknown', reason: 'timeout' } as const
  return limits.signal?.aborted
    ? { ...late, detail: 'no answer before the time of the run was over', isCut: true }
    : { ...late, detail: `${hasBegun ? UNFINISHED : 'no answer'} in ${limits.timeoutMs} ms` }
}

/** PostgreSQL's transaction status byte: idle (I), in a transaction (T), in a failed transaction (E). */
export type TransactionStatus = 'I' | 'T' | 'E'

/** A warning or notice that comes with an answer. It is not compared, because servers may word it freely. */
export interface Notice {
  /** `WARNING`, `NOTICE`. */
  readonly severity: string
  readonly sqlstate: string | undefined
  readonly message: string
}

/** An outcome for each statement up to the first error. The status is undefined where it is not known. */
export interface Reply {
  readonly outcomes: readonly Outcome[]
  readonly status: TransactionStatus | undefined
  /** The first few warnings and notices that came with the answer; absent where there were none. */
  readonly notices?: readonly Notice[]
}

/** The warning that an acknowledged commit may be lost: PostgreSQL's wait for a standby was cancelled. */
export function warningOfLoss({ outcomes, notices = [] }: Reply): Notice | undefined {
  if (!isSuccess(outcomes.at(-1))) return undefined
  return notices.find(({ severity, sqlstate }) => severity === 'WARNING' && sqlstate === '01000')
}

/** Whether the endpoint's disk is full. Such an error says nothing about how the endpoint behaves. */
export function isDiskFull(outcome: Outcome | undefined): boolean {
  if (outcome?.kind !== 'error') return false
  return outcome.sqlstate === '53100' || /no space left on device/i.test(outcome.message)
}

export function isSuccess(outcome: Outcome | undefined): outcome is Rows | Done {
  return outcome?.kind === 'rows' || outcome?.kind === 'done'
}

export function isTimeout(outcome: Outcome): boolean {
  return outcome.kind === 'unknown' && outcome.reason === 'timeout'
}
