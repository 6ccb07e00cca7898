import type { Case } from '../../model/case.js'
import type { CaseId, Plan } from '../../model/plan.js'
import type { Mismatch } from '../../model/verdict.js'
import type { Reduction } from '../../reduce/reduce.js'
import type { Sides, Trial } from '../../trial/trial.js'
import type { Attribution } from '../attribution/votes.js'
import { type DifferenceKey, differenceKeyOf } from '../identity/difference-key.js'
import { findingFacts } from '../identity/finding-facts.js'
import { fingerprint, signatureLines } from '../identity/fingerprint.js'
import type { FoundMismatch } from '../identity/signature.js'
import type { CandidateCounts } from './candidates.js'
import { type ReproductionCounts, repeatFor } from './confirm.js'

/** A mismatch that was looked into. The counts are those of the case before its reduction where all runs showed it, and else of the smallest. */
export interface Finding extends Omit<ReproductionCounts, 'last'> {
  readonly kind: 'finding'
  readonly id: string
  /** The oracle that reports the reduced case. It may be another one than for the original case. */
  readonly oracle: string
  /** The facts from which the id is computed, in three lines. */
  readonly signature: readonly string[]
  readonly status: 'confirmed' | 'flaky' | 'unconfirmed'
  /** Set where the case could not be run again: what was seen, and what has happened since. It is still a finding. */
  readonly observed?: string
  readonly reduction?: Reduction
  readonly tiers?: CandidateCounts
  readonly reduceMs: number
  readonly case: Case
  readonly original: Case
  readonly mismatch: Mismatch
  readonly trial: Trial
  /** The cause, decided by votes; undefined where the finding was not seen again, or no vote was taken. */
  readonly attribution?: Attribution
  /** Set where the mismatch only shows what a step of the smallest case has left in a table. */
  readonly write?: WrongRows
}

/** The first step after which a table has wrong rows, and how the rows differ then. */
export interface WrongRows extends Pick<Mismatch, 'summary' | 'reference' | 'subject'> {
  readonly stepIndex: number
  readonly table: string
}

interface Circumstances {
  readonly sides: Sides
  readonly from: CaseId | undefined
  /** The plan that shows it, where the trial has only an excerpt. */
  readonly plan?: Plan
  /** Without them, the case was not run again. */
  readonly runs?: Omit<ReproductionCounts, 'last'>
  readonly observed?: string
  readonly reduction?: Reduction
}

/** Gives a mismatch its id and its case. */
export function findingOf(
  { trial, oracle, mismatch }: FoundMismatch,
  { sides, from, plan = trial.evidence.plan, runs, observed, reduction }: Circumstances,
): Finding {
  const { evidence } = trial
  const facts = findingFacts(oracle, mismatch, { evidence, types: sides.profile.types })
  const id = fingerprint(facts)
  const { seen = 0, of = 0, instead = [] } = runs ?? {}
  // A case that stayed large may have met a flaky fault in each of its few runs.
  const mayMiss = seen > 0 && (seen < of || plan.clients || reduction?.minimal === false)
  const repeat = mayMiss && { repeat: repeatFor({ seen, of }, plan) }
  const header = { finding: id, oracle: oracle.name, kind: mismatch.mismatch, from, ...repeat }
  const whole = { header, plan }
  const status = runs && seen === of ? 'confirmed' : seen > 0 ? 'flaky' : 'unconfirmed'
  return {
    kind: 'finding',
    ...{ id, oracle: oracle.name, signature: signatureLines(facts), mismatch, trial },
    ...{ status, seen, of, instead, observed },
    ...{ reduction, reduceMs: 0, case: whole, original: whole },
  }
}

/** The key of the smallest case. */
export function keyOfFinding(
  { oracle, mismatch, trial }: Finding,
  { profile }: Sides,
): DifferenceKey {
  return differenceKeyOf(oracle, mismatch, { evidence: trial.evidence, types: profile.types })
}
