import type { UnexpectedFailure } from '../../core/expected-failure.js'
import type { RestartReason } from '../retry-until-back.js'

/** Deadline, failure reporting and restart hooks for an endpoint in use. */
export interface EndpointHooks<Endpoint> {
  /**
   * The run's deadline. Once aborted, all connections to the endpoint are closed and no new ones
   * are opened.
   */
  readonly over: AbortSignal | undefined
  /** Called as soon as a request has failed in a way that it did not declare, because the endpoint may never come back. */
  readonly onUnexpected: ((failure: UnexpectedFailure) => void) | undefined
  /** Called if an idle connection has ended together with a session's. */
  readonly onCrash: (() => void) | undefined
  /** The user's statements for every new connection. */
  readonly afterConnect: readonly string[] | undefined
  /** How long an endpoint that was reachable before may stay unreachable. */
  readonly awayMsMax: number | undefined
  /** Restarts the endpoint if the problem requires it. Returns whether it restarted. */
  readonly restart: ((endpoint: Endpoint, trouble: RestartReason) => Promise<boolean>) | undefined
}
