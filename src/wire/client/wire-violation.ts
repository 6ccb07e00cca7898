import type { Violation, ViolationFacts } from '../../core/outcome.js'

/** The maximum number of bytes of an invalid message that a report shows. */
const VIOLATION_BYTES_MAX = 256

/** A sentence, or its second part, that contains no data from the message. */
export type Breach = string | (ViolationFacts & Pick<Violation, 'what'>)

export const TRUNCATED = { what: 'is shorter than what it must hold', text: 'is truncated' }
export const TRAILING_BYTES = { what: 'is longer than what it holds', text: 'has trailing bytes' }

function expand(breach: Breach): Exclude<Breach, string> {
  return typeof breach === 'string' ? { what: breach } : breach
}

/** Completes a breach with the beginning of its sentence, such as `a row`. */
export function beginSentence(start: string, breach: Breach, messageType?: string): Breach {
  const { what, text, ...facts } = expand(breach)
  return { ...facts, what: `${start} ${what}`, text: text && `${start} ${text}`, messageType }
}

/** The endpoint violated the protocol. */
export class WireViolation extends Error {
  override readonly name = 'WireViolation'
  readonly what: string
  private readonly facts: ViolationFacts

  constructor(
    breach: Breach,
    private readonly bytes: Uint8Array,
    private readonly unanswered?: string,
  ) {
    const { what, ...facts } = expand(breach)
    super(facts.text ?? what)
    this.what = what
    this.facts = facts
  }

  asOutcome(): Violation {
    const shown = Buffer.from(this.bytes.subarray(0, VIOLATION_BYTES_MAX))
    const { what, facts, unanswered } = this
    return {
      kind: 'violation',
      what,
      ...(Object.values(facts).some(Boolean) && { facts }),
      hex: shown.toString('hex'),
      ...(unanswered && { unanswered }),
    }
  }
}

/** A message larger than goldeneye accepts. It is not the endpoint's fault, but it ends the connection. */
export class TooLarge extends Error {
  override readonly name = 'TooLarge'
}
