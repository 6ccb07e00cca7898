import type { ValueFormat } from './value-format.js'
import type { MismatchKind } from './verdict.js'

/** An accepted difference: who accepted it and why, where it applies, and which mismatches it covers. */
export interface Known {
  readonly issue: string
  readonly reason: string
  readonly owner?: string
  /** The last day on which it is accepted without a new review: `2027-02-01`. */
  readonly expires?: string
  /** All of these conditions must hold. Without any, the known difference applies everywhere. */
  readonly applies: readonly KnownCondition[]
  readonly match: KnownMatch
  /** Those of its finding (triage/identity/answers-id.ts). What gives the same ones again need not be reduced. */
  readonly answers?: readonly string[]
  /** Further types whose values its finding has shown to be unreadable, each as `wayText` writes it. */
  readonly also?: readonly string[]
}

/** Where a known difference applies: for the subject's profile or version, or when the run uses an oracle. */
export type KnownCondition =
  | { readonly about: 'profile' | 'oracle'; readonly names: readonly string[] }
  | { readonly about: 'version'; readonly comparison: VersionComparison; readonly version: string }

export const VERSION_COMPARISONS = ['<=', '>=', '!=', '<', '>', '='] as const
export type VersionComparison = (typeof VERSION_COMPARISONS)[number]

/** An absent property matches anything. Of an error's text, only the name of a missing object can be matched. */
export interface KnownMatch {
  readonly oracle?: string
  readonly kinds: 'any' | readonly MismatchKind[]
  /** Of the statement (sql/skeleton.ts), or of the script for an end state. `any` needs `change`, `uses` or `shows`. */
  readonly skeleton: string
  /** The distinct types of the statement's columns and parameters, in order of appearance. */
  readonly types?: readonly string[]
  /** How the answers differ (triage/identity/difference-pattern.ts): `DOUBLE: rounded`. */
  readonly shows?: string
  /** The class of the expected value, such as `BC` (triage/accepted/edge-value.ts). Absent: any value. */
  readonly edge?: string
  /** Absent: in every format. */
  readonly format?: ValueFormat
  /** At which size rows or the end of a text are lost: `none`, `about 1024 rows`. Absent: at every size. */
  readonly limit?: string
  /** The missing object that an error names. Digits are `n`, as in `inlined_n`: an endpoint may number such names. */
  readonly missing?: string
  /** What changes between two versions of DuckDB (triage/identity/change-text.ts): `an error: Binder Error: ...`. */
  readonly change?: string
  /** Operators and functions that the statement has, such as `~`. */
  readonly uses?: readonly string[]
  /**
   * The skeleton of the write in the case that leaves wrong rows. The match then covers whatever reads the wrong rows of
   * such a write. Its other properties serve `known check` alone.
   */
  readonly after?: string
  /** A diagnosis (diagnoses.ts). The match covers what a run shows to have this cause; of wrong rows after several steps, nothing else. */
  readonly cause?: string
}
