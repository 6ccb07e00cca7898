import type { Case } from '../../core/case.js'
import type { RequestFailure } from '../../core/known.js'
import type { DataEffect } from '../../core/mismatch-code.js'
import type { CaseId, Plan } from '../../core/plan.js'
import type { NeededVariation } from '../../core/statement.js'
import type { Mismatch } from '../../core/verdict.js'
import type { Trial } from '../../execute/both-sides/trial.js'
import type { Sides } from '../../execute/both-sides/trial-settings.js'
import { type ReproductionCounts, repeatFor } from '../confirm/confirm.js'
import type { Attribution } from '../explain/blame/votes.js'
import type { FoundMismatch } from '../key/culprit.js'
import { collectFindingFacts } from '../key/finding-facts.js'
import { formatSignatureLines, listIdStages } from '../key/id.js'
import { buildDifferenceKey, type DifferenceKey } from '../key/key.js'
import type { CandidateCounts } from '../reduce/candidates.js'
import type { Reduction } from '../reduce/plans/reduce.js'

/** Says why a case could not be rerun. It still counts as a finding. */
export interface Observation {
  /** What was observed, and what happened since. */
  readonly observed: string
  /** Set if the server never responded again. */
  readonly isServerLost?: boolean
  /** Set if it was observed several times. */
  readonly isRecurring?: boolean
}

/**
 * A triaged mismatch. The reproduction counts are those of the original case if every run
 * reproduced it, and otherwise those of the reduced case.
 */
export interface Finding extends Omit<ReproductionCounts, 'last'>, Partial<Observation> {
  readonly kind: 'finding'
  readonly id: string
  /** The id under which the same case was reported before it was reduced. */
  readonly replaces?: string
  /** The oracle that reports the reduced case. It may differ from the one that reported the original. */
  readonly oracle: string
  /** The facts from which the id is computed, in three lines. */
  readonly signature: readonly string[]
  readonly status: 'confirmed' | 'flaky' | 'unconfirmed'
  readonly reduction?: Reduction
  readonly tiers?: CandidateCounts
  readonly reduceMs: number
  readonly case: Case
  readonly original: Case
  readonly mismatch: Mismatch
  readonly trial: Trial
  /** The component at fault. Undefined if the finding did not reproduce or no attribution run took place. */
  readonly attribution?: Attribution
  /** Set if the mismatch only exposes wrong rows that a step of the reduced case left in a table. */
  readonly write?: WrongRows
  readonly variations?: readonly NeededVariation[]
  /** Set if any statement fails in this form of request. */
  readonly request?: RequestFailure
}

/** The first step after which a table has wrong rows, and how they differ. */
export interface WrongRows
  extends Pick<Mismatch, 'code' | 'facts' | 'summary' | 'reference' | 'subject'> {
  readonly stepIndex: number
  readonly table: string
  /** `WriteKind.name`. */
  readonly kind: string
  readonly effect: DataEffect | undefined
  /** On a cluster, the address to which the write was sent. */
  readonly node: string | undefined
}

interface Circumstances extends Partial<Observation> {
  readonly sides: Sides
  readonly from: CaseId | undefined
  /** The full plan, if the trial holds only an excerpt. */
  readonly plan?: Plan
  /** Absent if the case was not rerun. */
  readonly runs?: Omit<ReproductionCounts, 'last'>
  readonly reduction?: Reduction
}

/** Builds a finding from a mismatch, with its id and its case. */
export function buildFinding(
  { trial, oracle, mismatch }: FoundMismatch,
  circumstances: Circumstances,
): Finding {
  const { sides, from, plan = trial.evidence.plan, runs, reduction } = circumstances
  const { observed, isServerLost, isRecurring } = circumstances
  const { evidence } = trial
  const facts = collectFindingFacts(oracle, mismatch, { evidence, types: sides.profile.types })
  const [id] = listIdStages(facts, reduction?.minimal === true)
  const { seen = 0, of = 0, instead = [] } = runs ?? {}
  // A case that is still large may hit a flaky bug in each of its few runs, and so only seem deterministic.
  const mayMiss = seen > 0 && (seen < of || plan.clients || reduction?.minimal === false)
  const repeat = mayMiss && { repeat: repeatFor({ seen, of }, plan) }
  const header = { finding: id, oracle: oracle.name, kind: mismatch.mismatch, from, ...repeat }
  const whole = { header, plan }
  const status = runs && seen === of ? 'confirmed' : seen > 0 ? 'flaky' : 'unconfirmed'
  return {
    kind: 'finding',
    id,
    oracle: oracle.name,
    signature: formatSignatureLines(facts),
    mismatch,
    trial,
    status,
    seen,
    of,
    instead,
    observed,
    isServerLost,
    isRecurring,
    reduction,
    reduceMs: 0,
    case: whole,
    original: whole,
  }
}

/** Returns the difference key of a finding's reduced case. */
export function buildFindingDifferenceKey(
  { oracle, mismatch, trial }: Finding,
  { profile }: Sides,
): DifferenceKey {
  return buildDifferenceKey(oracle, mismatch, { evidence: trial.evidence, types: profile.types })
}
