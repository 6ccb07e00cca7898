/** A violation of the protocol by a client. A fatal one ends the connection. */
export class ProtocolError extends Error {
  override readonly name = 'ProtocolError'
  constructor(
    message: string,
    readonly sqlstate: string,
    readonly fatal: boolean,
  ) {
    super(message)
  }
}

/** A malformed message is fatal, because nothing after it can be parsed reliably. */
export function buildMalformedMessageError(what: string): ProtocolError {
  return new ProtocolError(what, '08P01', true)
}
