/** How much a gap covers. A `cell` gap may also cover one aspect of a result, such as the order of tied rows. */
export const GAP_EXTENTS = ['cell', 'column', 'statement', 'case'] as const

export type GapExtent = (typeof GAP_EXTENTS)[number]

/** The reasons why something was not compared, and whether a command may still exit 0. */
const ALLOWS_PASS = {
  /** The SQL allows several results, or the reference gave different successful results. */
  nondeterministic: true,
  /** The profile or the protocol allows the difference, or goldeneye cannot decode the value. */
  tolerated: true,
  /** The subject cleanly rejected a feature that the reference has. */
  unsupported: true,
  /** The statement was allowed to fail, because it is hard to replicate or met an injected fault. */
  'permitted-rejection': true,
  /** goldeneye did not send it: the guard blocked it, or only PostgreSQL has it. */
  'not-sent': true,
  /** The reference crashed, timed out, or returned a result that is too large. */
  'reference-failed': true,
  /** A known difference, a recorded failure or an upstream bug covers it. */
  known: true,
  /** An earlier mismatch or lost response makes the result meaningless. */
  masked: true,
  /** A user's file lost its data, a database, or a statement that it relies on. */
  'lost-input': false,
  /** Both sides rejected the statements before executing them, for example for a missing table. */
  'failed-on-both': false,
  /** A check of a test file lost its setup. The file's other checks are independent of it. */
  'lost-test': true,
  /** It had to be checked, and has neither a verdict nor one of the other reasons. */
  unchecked: false,
  /** No other connection can read the data, because a transaction, a fault or a connection limit is in the way. */
  unobservable: true,
  /** A custom oracle or an older event log gave no reason. */
  other: true,
} as const

export type GapReason = keyof typeof ALLOWS_PASS

export const GAP_REASONS = Object.keys(ALLOWS_PASS) as readonly GapReason[]

export function blocksPass({ reason = 'other' }: { readonly reason?: GapReason }): boolean {
  return !ALLOWS_PASS[reason]
}

/** Something that was not compared. A gap must be no wider than its reason. */
export interface Gap {
  readonly reason: GapReason
  readonly extent: GapExtent
  /** The part that was not compared, such as `values of column made`. */
  readonly what: string
  /** The reason as a phrase for the report. */
  readonly because: string
  /** The step that the gap belongs to. Undefined for the final state and for a whole case. */
  readonly stepIndex?: number
  /** For a `column` gap in a result, the index of that column. */
  readonly column?: number
  /** Set if the gap covers the whole final state, and not only the object that it names. */
  readonly isWholeState?: true
  /** Set if the gap belongs to one execution, so that no suite can have recorded it. */
  readonly isTransient?: true
}

export function buildGap(reason: GapReason, extent: GapExtent, what: string, because: string): Gap {
  return { reason, extent, what, because }
}

/** The gap for a step whose result is not compared at all. */
export function buildStepGap(reason: GapReason, stepIndex: number, because: string): Gap {
  return { reason, extent: 'statement', what: 'the result of a statement', because, stepIndex }
}

/** The gap for a case whose tables and catalog are not compared at all. */
export function buildStateGap(reason: GapReason, because: string): Gap {
  return { reason, extent: 'statement', what: 'the final state', because, isWholeState: true }
}
