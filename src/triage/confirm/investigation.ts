import type { Case } from '../../core/case.js'
import type { Target } from '../../core/target.js'
import type { Oracle } from '../../core/verdict.js'
import type { Sides, TrialSettings } from '../../execute/both-sides/trial-settings.js'
import type { Grammar } from '../../sql/peg/grammar.js'
import type { CaseDifference } from '../group/case-difference.js'
import type { Finding } from '../group/finding.js'
import type { CandidateCounts, MismatchTrial } from '../reduce/candidates.js'
import type { Reduction } from '../reduce/plans/reduce.js'
import type { ReduceOptions } from '../reduce/plans/search.js'
import type { MismatchSignature } from '../reduce/signature.js'
import type { FindingBudget } from './budget.js'
import type { ReproductionCounts } from './confirm.js'

/** A reference with different settings, which should not change the result of any statement. */
export interface ReferenceVariant {
  readonly what: string
  /**
   * How the variant differs: in execution settings, in optimizer settings, by keeping prepared
   * statements, by running the same DuckDB version as the endpoint, or by keeping a DuckLake's
   * catalog on a server instead of in a file.
   */
  readonly path: 'engine' | 'optimizer' | 'prepared' | 'version' | 'catalog'
  /** Starts the process on the first call and returns the same target afterwards. */
  readonly open: () => Promise<Target>
}

/** Reduction options that a campaign does not need. */
export interface ShrinkOptions {
  readonly maxExecutions?: number
  /**
   * Pairs of targets for running candidates concurrently, starting with the campaign's own. If
   * absent, candidates run one at a time.
   */
  readonly lanes?: readonly Sides[]
  /**
   * Opens a reduction's journal: the results from an interrupted attempt, and a function that
   * stores new ones. The replacement of the history has entries of its own.
   */
  readonly journal?: (signature: MismatchSignature, stage?: 'history') => ReductionJournal
  /** Starts from the whole case instead of a shortened one, as the release that began the journal did. */
  readonly keepsWholeCase?: boolean
  readonly onProgress?: (progress: ShrinkProgress) => void
}

export type ReductionJournal = Required<Pick<ReduceOptions, 'known' | 'remember'>>

/** The progress of a reduction. `recalled` counts the results taken from the journal. */
export interface ShrinkProgress {
  readonly case: Case
  readonly executions: number
  readonly recalled: number
}

export interface ConfirmedReduction {
  readonly reduction: Reduction
  readonly tiers: CandidateCounts
  readonly runs: ReproductionCounts
  readonly shown: MismatchTrial
}

export interface Investigation {
  readonly settings: TrialSettings
  readonly oracles: readonly Oracle[]
  readonly confirm: number
  /** The time for the reruns of one finding that do not decide the verdict. 0 disables them. */
  readonly reduceBudgetMs: number
  /** Set if other mismatches need the time. The wrong write and the component at fault are still looked for. */
  readonly skipsReduction?: boolean
  /** What is left of that time. Set once the triage of a mismatch has begun. */
  readonly rerunBudget?: FindingBudget
  readonly nowMs: () => number
  readonly signal: AbortSignal
  /** References with different settings, started when the first mismatch needs them. */
  readonly perturbed: () => Promise<readonly ReferenceVariant[]>
  /**
   * The reference paired with the baseline endpoint. A finding that also reproduces there does not
   * fail the run.
   */
  readonly baseline?: Sides
  /** Returns how many times goldeneye's own processes were killed from outside or replaced after that, so far or since a time. Defaults to none. */
  readonly disturbances?: (sinceNs?: bigint) => number
  /**
   * DuckDB's grammar, for reducing within statements. Without it, the reducer uses only brackets
   * and commas.
   */
  readonly grammar?: () => Promise<Grammar | undefined>
  /** Reduction options for callers that need several workers or different limits than a campaign. */
  readonly shrinking?: ShrinkOptions
  /** Reports progress with a short description of the current phase. */
  readonly tell?: (phase: string) => void
  /** How many extra runs to try before giving up on a mismatch that did not reproduce. */
  readonly extraConfirmRuns?: number
  /** Whether the run already knows the cause of a difference. */
  readonly isExplained?: (difference: CaseDifference) => boolean
}

/**
 * `doubtful` means that the mismatch is inconclusive, for example because the reference disagrees
 * with itself.
 */
export type InvestigationResult = Finding | { readonly kind: 'doubtful'; readonly because: string }
