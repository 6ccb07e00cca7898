import { UsageError } from '../../../core/errors.js'

/** Connection failures for which a retry may help, either later or with different encryption. */
export type ConnectFailureReason =
  'absent' | 'starting' | 'crowded' | 'encryption' | 'no-tls' | 'banned'

/** How long a server may need to notice that a client has disconnected. */
export const RELEASE_MS = 400
export const TOO_MANY_CONNECTIONS = '53300'

/** A failed connection attempt. `message` and `hint` are shown to the user and never contain a password. */
export class ConnectFailure extends Error {
  override readonly name = 'ConnectFailure'
  /** The endpoint has answered the login with an error, which may lack a SQLSTATE. */
  isRejection = false
  constructor(
    message: string,
    readonly hint: string,
    readonly obstacle?: ConnectFailureReason,
    /** The endpoint did not understand the SSLRequest, and may expect direct TLS. */
    readonly isQuestionUnknown = false,
    /** The SQLSTATE, if the endpoint rejected the connection with an error. */
    readonly sqlstate?: string,
  ) {
    super(message)
  }

  /** Whether the same attempt may succeed a little later. */
  get mayPass(): boolean {
    return ['absent', 'starting', 'crowded'].includes(this.obstacle ?? '')
  }

  asUsageError(): UsageError {
    return new UsageError(this.message, this.hint)
  }
}
