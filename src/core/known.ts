import type { DataEffect } from './mismatch-code.js'
import type { ValueFormat } from './value-format.js'
import type { MismatchKind } from './verdict.js'

/** An accepted difference: who accepted it and why, where it applies, and which mismatches it covers. */
export interface Known {
  readonly issue: string
  readonly reason: string
  readonly owner?: string
  /** The last day on which the difference is accepted without a new review, such as `2027-02-01`. */
  readonly expires?: string
  /** All of these conditions must hold. Without any, the known difference applies everywhere. */
  readonly applies: readonly KnownCondition[]
  readonly match: KnownMatch
  /**
   * The result ids of the original finding (triage/key/exact.ts). A mismatch with one of
   * these ids needs no reduction.
   */
  readonly answers?: readonly string[]
  /**
   * Other types whose values were unreadable in the original finding, each formatted by
   * `formatValueSymptom`.
   */
  readonly also?: readonly string[]
}

/**
 * Limits a known difference to certain subject profiles or versions, or to runs that use a certain
 * oracle.
 */
export type KnownCondition =
  | { readonly about: 'profile' | 'oracle'; readonly names: readonly string[] }
  | { readonly about: 'version'; readonly comparison: VersionComparison; readonly version: string }

export const VERSION_COMPARISONS = ['<=', '>=', '!=', '<', '>', '='] as const
type VersionComparison = (typeof VERSION_COMPARISONS)[number]

/**
 * Describes the mismatches that a known difference covers. An absent property matches anything. The
 * only part of an error message that can be matched is the name of a missing object.
 */
export interface KnownMatch {
  readonly oracle?: string
  readonly kinds: 'any' | readonly MismatchKind[]
  /**
   * The statement's skeleton (sql/skeleton.ts), or the script's for a final-state mismatch. `any`
   * requires `change`, `uses` or `shows`.
   */
  readonly skeleton: string
  /** The distinct types of the statement's columns and parameters, in order of appearance. */
  readonly types?: readonly string[]
  /** The symptom (triage/key/symptom.ts), such as `DOUBLE: rounded`. */
  readonly shows?: string
  /** The class of the expected value, such as `BC` (triage/key/edge-value.ts). Absent: any value. */
  readonly edge?: string
  /** Absent: any format. */
  readonly format?: ValueFormat
  /** The size at which rows or text are truncated, such as `none` or `about 1024 rows`. Absent: any size. */
  readonly limit?: string
  /**
   * The missing object that an error names. Digits become `n`, as in `inlined_n`, because an
   * endpoint may number such names.
   */
  readonly missing?: string
  /**
   * The change between two DuckDB versions (triage/key/change-text.ts), such as `an error:
   * Binder Error: ...`.
   */
  readonly change?: string
  /** Operators and functions that the statement must use, such as `~`. */
  readonly uses?: readonly string[]
  /**
   * The skeleton of a write that leaves wrong rows behind. The match then covers any statement that
   * reads those rows. The other properties match only a wrong response to that write, and serve `known check`.
   */
  readonly after?: string
  /** Whether the wrong table has missing, extra or changed rows. Absent: any of these. */
  readonly effect?: DataEffect
  /**
   * A diagnosis (diagnoses.ts). The match covers the mismatches that a run traces to this cause.
   * For wrong rows after several steps, it covers only those.
   */
  readonly cause?: string
  /** The form of request in which any statement fails. `shows` is then its `response`. */
  readonly request?: string
  /**
   * What `known add` has tried with the same result: with `cause`, the settings, and otherwise the types
   * of a query for a single value.
   */
  readonly alike?: readonly string[]
  /** What a lost connection took with it. `connection` does not cover `server`. */
  readonly lost?: LossExtent
  /** For an outage: the kinds of statement that were in flight. It covers an outage with one of them in flight. */
  readonly running?: readonly string[]
  /** A hash of the reduced case and its wrong result. The match covers only a finding with this hash. */
  readonly exact?: string
}

export const LOSS_EXTENTS = ['connection', 'server'] as const
export type LossExtent = (typeof LOSS_EXTENTS)[number]

/** How a request has failed, without anything that depends on its statement. */
export interface RequestFailure {
  /** The words of a `@delivery` line, and those that describe its SQL, such as `batch`. */
  readonly form: string
  /** Example: `unknown connection-lost`. */
  readonly response: string
}
