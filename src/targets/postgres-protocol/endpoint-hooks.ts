import type { Failure, Unknown, Violation } from '../../core/outcome.js'
import type { Statement } from '../../core/statement.js'
import type { RestartReason } from '../retry-until-back.js'

/**
 * Internal statements of goldeneye. The last one got no response, a response that violated the
 * protocol, or one of DuckDB's internal errors.
 */
interface UnansweredStatements {
  /** All statements on that connection that may matter for the failure. */
  readonly statements: readonly Statement[]
  readonly outcome: Unknown | Violation | Failure
}

/** Deadline, failure reporting and restart hooks for an endpoint in use. */
export interface EndpointHooks<Endpoint> {
  /**
   * The run's deadline. Once aborted, all connections to the endpoint are closed and no new ones
   * are opened.
   */
  readonly over: AbortSignal | undefined
  /** Called as soon as a response is missing, because the endpoint may never come back. */
  readonly onUnanswered: ((asked: UnansweredStatements) => void) | undefined
  /** Called if an idle connection has ended together with a session's. */
  readonly onCrash: (() => void) | undefined
  /** The user's statements for every new connection. */
  readonly afterConnect: readonly string[] | undefined
  /** How long an endpoint that was reachable before may stay unreachable. */
  readonly awayMsMax: number | undefined
  /** Restarts the endpoint if the problem requires it. Returns whether it restarted. */
  readonly restart: ((endpoint: Endpoint, trouble: RestartReason) => Promise<boolean>) | undefined
}
