import { UsageError } from '../../../model/errors.js'

/** Why no connection could be made, where another attempt may help, later or with another encryption. */
export type ConnectFailureReason =
  | 'absent'
  | 'starting'
  | 'crowded'
  | 'encryption'
  | 'no-tls'
  | 'banned'

/** Why a connection could not be made. `message` and `hint` are for people and hold no password. */
export class ConnectFailure extends Error {
  override readonly name = 'ConnectFailure'
  constructor(
    message: string,
    readonly hint: string,
    readonly obstacle?: ConnectFailureReason,
    /** The endpoint does not understand the request for TLS, and may expect TLS from the first byte. */
    readonly isQuestionUnknown = false,
    /** The SQLSTATE of the endpoint's own refusal. */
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
