/** How much a gap covers. A `cell` gap may also cover one aspect of a result, such as the order of tied rows. */
export const GAP_EXTENTS = ['cell', 'column', 'statement', 'case'] as const

export type GapExtent = (typeof GAP_EXTENTS)[number]

/** Why something was not compared. */
export const GAP_REASONS = [
  /** The SQL allows several results, or the reference gave different successful results. */
  'nondeterministic',
  /** The profile or the protocol allows the difference, or goldeneye cannot decode the value. */
  'tolerated',
  /** The subject cleanly rejected a feature that the reference has. */
  'unsupported',
  /** The statement was allowed to fail, because it is hard to replicate or met an injected fault. */
  'permitted-rejection',
  /** goldeneye did not send it: the guard blocked it, or only PostgreSQL has it. */
  'not-sent',
  /** The reference crashed, timed out, or returned a result that is too large. */
  'reference-failed',
  /** A known difference, a recorded failure or an upstream bug covers it. */
  'known',
  /** An earlier mismatch or lost response makes the result meaningless. */
  'masked',
  /** A user's file lost its data, a database, or a statement that it relies on. */
  'lost-input',
  /** Both sides rejected the statements before executing them, for example for a missing table. */
  'failed-on-both',
  /** A custom oracle or an older event log gave no reason. */
  'other',
] as const

export type GapReason = (typeof GAP_REASONS)[number]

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
}

export function buildGap(reason: GapReason, extent: GapExtent, what: string, because: string): Gap {
  return { reason, extent, what, because }
}

/** The gap for a step whose result is not compared at all. */
export function buildStepGap(reason: GapReason, stepIndex: number, because: string): Gap {
  return { reason, extent: 'statement', what: 'the result of a statement', because, stepIndex }
}
