import type { Unknown, Violation } from '../../model/outcome.js'
import type { Statement } from '../../model/statement.js'
import type { Trouble } from '../until-back.js'

/** Statements of goldeneye's own. The endpoint did not answer the last of them, or broke the protocol in its answer. */
export interface UnansweredStatements {
  /** All statements on that connection that may matter for the failure. */
  readonly statements: readonly Statement[]
  readonly outcome: Unknown | Violation
}

/** What has to happen while an endpoint is used, besides its answers. */
export interface EndpointCare {
  /** Once aborted, every connection to the endpoint is cut, and no new one is made. */
  readonly over: AbortSignal | undefined
  /** Called as soon as an answer is missing, because the endpoint may be gone for good. */
  readonly onUnanswered: ((asked: UnansweredStatements) => void) | undefined
  /** The longest time that an endpoint may be unreachable after it was reached. */
  readonly awayMsMax: number | undefined
  /** Restarts the endpoint if this trouble needs that, and says whether it did. */
  readonly restart:
    | ((
        endpoint: { readonly host: string; readonly port: number },
        trouble: Trouble,
      ) => Promise<boolean>)
    | undefined
}
