import { type UpgradedFinding, upgradeFinding } from '../../core/compat/upgrade.js'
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
  readonly hasDied?: boolean
  /** The types and kinds of statement of all findings in its group. */
  readonly scope?: { readonly types: readonly string[]; readonly statements: readonly string[] }
  readonly combinations?: readonly string[]
  readonly variations?: readonly { readonly phrase: string }[]
  readonly votes?: EventOf<'finding-closed'>['votes']
  readonly reduced?: { readonly minimal: boolean }
}

/** A finding whose symptoms and outcomes are typed. */
export type TypedFinding = Omit<HeadlineInput, 'mismatch' | 'steps' | 'shows' | 'votes'> &
  UpgradedFinding<EventMismatch, EventStep>

export type TypedStep = TypedFinding['steps'][number]

const typedFindings = new WeakMap<HeadlineInput, TypedFinding>()

/** Upgrades a logged finding once. The result is kept apart, so that report.json keeps its stored fields. */
export function readFinding(logged: HeadlineInput): TypedFinding {
  return typedFindings.getOrInsertComputed(logged, () => ({
    ...logged,
    ...upgradeFinding(logged),
  }))
}

/** Whether the reference rejected a step's first statement. */
export function isRejectedStep(step: TypedStep | undefined): boolean {
  return step?.expected[0]?.kind === 'error'
}
