import type { EventMismatch, EventOf, EventStep } from '../events.js'

/** The input of a headline: the minimal case's mismatch and steps, and the finding's other symptoms. */
export interface HeadlineInput {
  readonly headline?: string
  readonly oracle?: string
  readonly mismatch: EventMismatch
  readonly steps?: readonly EventStep[]
  /** The statement's SQL, if the steps of the case are not known. */
  readonly statement?: string
  readonly sighting?: EventOf<'finding-closed'>['sighting']
  /** Further symptoms: `DATE became oid 25`, `INSERT n n became UPDATE n`. */
  readonly shows?: readonly string[]
  /** The kinds of statement that had the same symptom. */
  readonly seenAt?: readonly string[]
  readonly write?: EventOf<'finding-closed'>['write']
  readonly diagnosis?: string
  readonly rewritten?: string
  readonly status?: string
  readonly observed?: string
  readonly votes?: EventOf<'finding-closed'>['votes']
  readonly reduced?: { readonly minimal: boolean }
}
