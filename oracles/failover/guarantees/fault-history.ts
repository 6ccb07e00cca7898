import type {
  ClientEvent,
  FaultEvent,
  Guarantees,
  Mismatch,
  MismatchCode,
  Profile,
  Verdict,
} from '../../../src/building-blocks.js'
import { buildInconclusive } from '../../../src/building-blocks.js'

/** The recorded events of a case with faults, and what the cluster promises. */
export interface FaultHistory {
  readonly events: readonly ClientEvent[]
  readonly faults: readonly FaultEvent[]
  readonly nodeCount: number
  readonly guarantees: Guarantees
  readonly profile: Profile
}

export interface Violation extends Pick<Mismatch, 'summary' | 'reference' | 'subject'> {
  readonly code: MismatchCode
  /** Distinguishes the bugs with this code. It is part of the finding's id. */
  readonly variant: string
  /** Default: `invariant`. */
  readonly mismatch?: Mismatch['mismatch']
}

export function buildViolation({ variant, mismatch = 'invariant', ...rest }: Violation): Mismatch {
  return {
    kind: 'mismatch',
    mismatch,
    stepIndex: undefined,
    facts: { variant },
    ...rest,
    ignored: [],
  }
}

/** The verdict for a case that did not get as far as its check. A failed command is the most useful reason. */
export function explainUntested({ faults }: FaultHistory, otherwise: string): Verdict {
  const [failure] = faults.flatMap(({ action, outcome }) =>
    outcome.kind === 'error' ? `${action}: ${outcome.message}` : [],
  )
  return buildInconclusive(failure ?? otherwise)
}

/** Whether every node must show every acknowledged write. A read-only standby never promises that while it recovers. */
export function hasLinearizableReads({ profile }: FaultHistory): boolean {
  return profile.reads === 'linearizable' && profile.followers !== 'read-only'
}
