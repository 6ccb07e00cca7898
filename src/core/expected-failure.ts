import type { ErrorClass } from './error-class.js'
import type { Failure, Unknown, Violation } from './outcome.js'
import type { Statement } from './statement.js'

/**
 * A failure that a request declares to be one of its possible responses: an error class, a test, or one of these.
 *
 * - `conflict`: another transaction got in its way, or its own has been aborted.
 * - `unsupported`: the server says that it lacks the feature.
 * - `unavailable`: the server is starting, stopping, full or without a leader.
 * - `rejection`: any error except an internal error, an I/O error and damaged data.
 * - `timeout` and `closed`: it gets no response.
 * - `anything`: the caller judges the response, as the oracles do for the steps of a case.
 */
export type ExpectedFailure =
  | ErrorClass
  | 'conflict'
  | 'unsupported'
  | 'unavailable'
  | 'rejection'
  | 'timeout'
  | 'closed'
  | 'anything'
  | ((error: Failure) => boolean)

export type Expected = readonly ExpectedFailure[]

/** One of goldeneye's own requests that has failed in a way that it did not declare. */
export interface UnexpectedFailure {
  /** The request, after the statements that it needs. */
  readonly statements: readonly Statement[]
  readonly outcome: Failure | Unknown | Violation
  /** It has failed more than once. */
  readonly isLasting?: boolean
}
