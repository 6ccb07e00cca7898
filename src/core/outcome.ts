import type { ErrorClass } from './error-class.js'

/**
 * A column type: DuckDB's type name, or the fields of PostgreSQL's RowDescription. `isUnasked`
 * marks a binary column for which the client requested text. `isRead` means that the cells are
 * already decoded to canonical text, whatever format they arrived in.
 */
export type DeclaredType =
  | { readonly kind: 'duckdb'; readonly name: string }
  | {
      readonly kind: 'pg'
      readonly oid: number
      readonly modifier: number
      /** The size in the RowDescription, if it is not that of this fixed-size type. */
      readonly wrongSize?: number
      readonly format?: 'binary'
      readonly isUnasked?: true
      readonly isRead?: true
      /** The cells for which a real client returned a wrong value, each with a note on what it read. */
      readonly misreads?: ReadonlyMap<string, string>
    }

export interface Column {
  readonly name: string
  readonly type: DeclaredType
  /** goldeneye cannot read this column. Its type and its cells are placeholders. */
  readonly isUnread?: true
}

/**
 * Canonical text for in-process targets. Over the protocol, the value as received, with one
 * character per byte for binary. Null is SQL NULL.
 */
export type Cell = string | null

export type Row = readonly Cell[]

/** Every possible response to one statement. Errors are data, not exceptions. */
export type Outcome = Rows | Done | Failure | Violation | Unknown

/** A symbol, because stored ids hash the other properties of an outcome. */
export const TOLERATED = Symbol('tolerated violations')

interface Response {
  /** The violations that a lenient driver reads past. The outcome is what that driver gets. */
  readonly [TOLERATED]?: readonly Violation[]
}

export interface Rows extends Response {
  readonly kind: 'rows'
  readonly columns: readonly Column[]
  readonly rows: readonly Row[]
  /** The command tag without its counts, such as `SELECT` or `INSERT`, if the protocol has tags. */
  readonly tag?: string
  /** The row count in the command tag. Absent if the tag has none, or if the rows were fetched in pages. */
  readonly count?: number
}

export interface Done extends Response {
  readonly kind: 'done'
  /** The number of rows changed. Undefined if the statement does not report one. */
  readonly affected: number | undefined
  readonly tag?: string
}

export interface Failure extends Response {
  readonly kind: 'error'
  readonly errorClass: ErrorClass
  /** Five characters. Absent if the endpoint sends none. */
  readonly sqlstate?: string
  readonly message: string
  /** The error came over the protocol without a SQLSTATE, although the protocol requires one in every error. */
  readonly lacksSqlstate?: true
  /** The statement ran, but goldeneye cannot read its result. This is not evidence against the other side. */
  readonly isUnread?: true
  /** With `isUnread`: the result, if only some of its columns are unreadable. */
  readonly readable?: Rows
}

/**
 * The endpoint violated the protocol, for example with a wrong length, invalid UTF-8, or more
 * columns than it described.
 */
export interface Violation extends Response {
  readonly kind: 'violation'
  /** Part of finding ids and recorded suites, so its wording must not change. */
  readonly what: string
  readonly facts?: ViolationFacts
  /** The first bytes of the message (256 at most), in lower-case hexadecimal. */
  readonly hex: string
  /** The client message whose response was expected instead, such as `Describe`. */
  readonly unanswered?: string
}

export const VIOLATION_CODES = [
  'unexpected-message',
  'unknown-message',
  'wrong-length',
  'copy-not-started',
  'wrong-row-count',
  'row-limit-exceeded',
  'endless-paging',
] as const

export type ViolationCode = (typeof VIOLATION_CODES)[number]

export interface ViolationFacts {
  /** Set for the violations that triage or reports treat specially. */
  readonly code?: ViolationCode
  /** The type byte of the offending message, such as `Z`. */
  readonly messageType?: string
  /** The name of the acknowledgement that was due before it, such as `BindComplete`. */
  readonly omitted?: string
  /** The wording for reports, if it differs from `what`. */
  readonly text?: string
}

/** Lists the violations in a response, in order, whether or not they left it readable. */
export function listViolations(outcome: Outcome | undefined): readonly Violation[] {
  const tolerated = outcome?.[TOLERATED] ?? []
  return outcome?.kind === 'violation' ? [...tolerated, outcome] : tolerated
}

/** Returns the tolerated violation with this sentence in place of its outcome, as a mismatch about it sees the response. */
export function showViolation<T extends Outcome | undefined>(
  outcome: T,
  what?: string,
): T | Violation {
  return outcome?.[TOLERATED]?.find((one) => one.what === what) ?? outcome
}

/** The statement may or may not have been executed. Code must not assume either. */
export interface Unknown extends Response {
  readonly kind: 'unknown'
  readonly reason: 'timeout' | 'connection-lost' | 'crash'
  readonly detail: string
  /** False if the statement was never sent, because the connection was already lost. */
  readonly isSent?: false
  /** The endpoint still listens, but its database is invalidated until it restarts. */
  readonly isInvalidated?: true
  /** For a lost connection: whether the whole server went down with it. Absent if that is unknown. */
  readonly isServerDown?: boolean
  /** False if the session could not be opened, so no statement is to blame. */
  readonly isOpened?: false
  /** goldeneye stopped reading, and closed a server's connection, because the result exceeded its memory limit. */
  readonly isTooLarge?: true
  /** The run's time ran out before the endpoint responded. This is not evidence against the endpoint. */
  readonly isCut?: true
}

/** How the detail of a failed connection attempt begins if no process was listening. */
export const NOT_LISTENING = { port: 'Nothing listens on', socket: 'There is no socket' } as const

export function isNotListening(detail: string): boolean {
  return Object.values(NOT_LISTENING).some((start) => detail.startsWith(`${start} `))
}

export const UNFINISHED = 'the answer begins and does not end'

/**
 * Builds the outcome of a statement that is abandoned because it timed out, or because the run's
 * time ran out.
 */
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

/** With 08007 and 40003, the server itself does not know whether the write was committed. */
export function hasUnknownCommit(outcome: Outcome | undefined): boolean {
  return outcome?.kind === 'error' && ['08007', '40003'].includes(outcome.sqlstate ?? '')
}

/** PostgreSQL's transaction status byte: idle (I), in a transaction (T), in a failed transaction (E). */
export type TransactionStatus = 'I' | 'T' | 'E'

/**
 * A warning or notice that accompanies a response. Notices are not compared, because servers may
 * word them freely.
 */
export interface Notice {
  /** For example `WARNING` or `NOTICE`. */
  readonly severity: string
  readonly sqlstate: string | undefined
  readonly message: string
}

/** One outcome per statement, up to the first error. `status` is undefined if it is unknown. */
export interface Reply {
  /** The execution time of an announced statement, which may have run before `send` was called. */
  readonly elapsedMs?: number
  readonly outcomes: readonly Outcome[]
  readonly status: TransactionStatus | undefined
  /** The first few warnings and notices of the response. Absent if there were none. */
  readonly notices?: readonly Notice[]
  /** The server rejected the statement, and any before it, as not supported before it came to an Execute. */
  readonly isUnexecuted?: true
  /** The server's error for the planned protocol mode. `outcomes` are those of a plainer mode. */
  readonly modeRejection?: Failure
  /** How often a cluster's retryable error made the session send the statement again. */
  readonly retries?: number
  /**
   * Why an error may be no bug. It is retryable, but the session could not retry it (`transient`), or it
   * matches `cluster.rejections`, at any time (`declared`) or in a rolling `upgrade`. With `abandoned`, the
   * case runs again because of it. With `conflict`, its transaction lost a conflict at COMMIT. With `unknown`,
   * the server did not know whether it was committed, and later results show that it was not. With `withheld`,
   * the guard did not send a form that could harm this server.
   */
  readonly rejection?:
    | 'transient'
    | 'declared'
    | 'upgrade'
    | 'abandoned'
    | 'conflict'
    | 'unknown'
    | 'withheld'
  /** For each retry of a whole transaction: the new outcomes of its earlier statements, by their first `outcomes`. */
  readonly repeated?: readonly ReadonlyMap<readonly Outcome[], readonly Outcome[]>[]
}

/**
 * Finds the warning that an acknowledged commit may be lost, which PostgreSQL sends if its wait for
 * a standby is canceled.
 */
export function warningOfLoss({ outcomes, notices = [] }: Reply): Notice | undefined {
  if (!isSuccess(outcomes.at(-1))) return undefined
  return notices.find(({ severity, sqlstate }) => severity === 'WARNING' && sqlstate === '01000')
}

/** Whether the endpoint's disk is full. Such an error is not evidence of a bug. */
export function isDiskFull(outcome: Outcome | undefined): boolean {
  if (outcome?.kind !== 'error') return false
  return outcome.sqlstate === '53100' || /no space left on device/i.test(outcome.message)
}

export function isSuccess(outcome: Outcome | undefined): outcome is Rows | Done {
  return outcome?.kind === 'rows' || outcome?.kind === 'done'
}

/** Whether no valid response arrived. */
export function isNoAnswer({ kind }: Outcome): boolean {
  return kind === 'unknown' || kind === 'violation'
}

export function isOversized(outcome: Outcome | undefined): boolean {
  return outcome?.kind === 'unknown' && outcome.isTooLarge === true
}

export function isTimeout(outcome: Outcome): boolean {
  return outcome.kind === 'unknown' && outcome.reason === 'timeout'
}

/**
 * Whether goldeneye itself withheld the statement, or could not read its result. Stored histories
 * and custom oracles know this outcome as an error of the class `not-sent`, but no server sent it.
 */
export function isNotSent(outcome: Outcome | undefined): outcome is NotSent {
  return outcome?.kind === 'error' && outcome.errorClass === 'not-sent'
}

export type NotSent = Failure & { readonly errorClass: 'not-sent' }

/** Not anchored, because a server may prefix DuckDB's message. The SQLSTATE says nothing, because some servers send XX000 for every error. */
export const INTERNAL_ERROR = /\b(?:INTERNAL|FATAL) Error\b/

/** Whether DuckDB reports a bug in itself. A full disk is fatal too, but is no bug. */
export function isInternalError(outcome: Outcome | undefined): boolean {
  return outcome?.kind === 'error' && INTERNAL_ERROR.test(outcome.message) && !isDiskFull(outcome)
}
