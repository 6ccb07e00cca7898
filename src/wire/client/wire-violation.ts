import type { Violation } from '../../core/outcome.js'

/** The maximum number of bytes of an invalid message that a report shows. */
const VIOLATION_BYTES_MAX = 256

/** The endpoint violated the protocol. `what` is one sentence that contains no data from the message. */
export class WireViolation extends Error {
  override readonly name = 'WireViolation'
  constructor(
    readonly what: string,
    private readonly bytes: Uint8Array,
    private readonly unanswered?: string,
  ) {
    super(what)
  }

  asOutcome(): Violation {
    const shown = Buffer.from(this.bytes.subarray(0, VIOLATION_BYTES_MAX))
    const { what, unanswered } = this
    return {
      kind: 'violation',
      what,
      hex: shown.toString('hex'),
      ...(unanswered && { unanswered }),
    }
  }
}

/** A message larger than goldeneye accepts. It is not the endpoint's fault, but it ends the connection. */
export class TooLarge extends Error {
  override readonly name = 'TooLarge'
}
