import type { Case } from '../../core/case.js'
import { type History, hasAnswer } from '../../core/history.js'
import { matchesInOrder } from '../../core/matches-in-order.js'
import { type Plan, type Step, statementsOf } from '../../core/plan.js'
import { isDataMismatch, severityRank } from '../../core/severity.js'
import type { Statement } from '../../core/statement.js'
import type { MismatchKind, Oracle } from '../../core/verdict.js'
import { ignoreLossOrInterrupt } from '../../execute/both-sides/cut-short.js'
import { executeOnTarget } from '../../execute/both-sides/one-side.js'
import { hasCrashed, REFERENCE_CRASHED } from '../../execute/both-sides/reference-crash.js'
import {
  followSubject,
  judgeWithOracles,
  markNondeterministicResults,
} from '../../execute/both-sides/trial.js'
import {
  describeOutcomeOf,
  describeReferenceRejection,
} from '../../execute/both-sides/trial-outcome.js'
import type { Sides, TrialSettings } from '../../execute/both-sides/trial-settings.js'
import { isOriginalCursor } from '../../sql/original.js'
import { statementKind } from '../../sql/statement-kind.js'
import { isAbsent, isAgreement } from '../../targets/absent.js'
import type { FoundMismatch } from '../key/culprit.js'
import type { CandidateResult, StillFails } from './plans/search.js'
import {
  findNewFailures,
  findReproducedMismatch,
  type MismatchSignature,
  mayReproduce,
} from './signature.js'

export interface CandidateCounts {
  /** Candidates rejected on the reference's result alone, without running on the subject. */
  reference: number
  subject: number
}

export type MismatchTrial = Pick<FoundMismatch, 'trial' | 'mismatch'>

export interface CandidateSettings {
  readonly original: Case
  readonly signature: MismatchSignature
  readonly oracles: readonly Oracle[]
  readonly settings: TrialSettings
  readonly attempts: () => number
  /**
   * Whether results are stored in a journal. If so, losing the target or reaching the end of the
   * run throws, because the journal would otherwise store it as a result.
   */
  readonly isKept?: boolean
}

/** Runs candidates for the reducer and keeps the trials of those that reproduced the finding. */
export interface CandidateRunner {
  readonly stillFails: StillFails
  readonly tiers: CandidateCounts
  /**
   * Returns the trial of a candidate that reproduced the finding, or undefined if its result came
   * from the journal.
   */
  readonly shown: (candidate: Case) => MismatchTrial | undefined
}

/**
 * Runs each candidate on the reference first, which is fast. If the reference now rejects a
 * statement or returns a different kind of result, the candidate cannot reproduce the same finding
 * and never reaches the subject. Each worker has its own pair of targets.
 */
export function createCandidateRunner(
  workerSides: readonly Sides[],
  options: CandidateSettings,
): CandidateRunner {
  const { settings, oracles } = options
  const shown = new WeakMap<Case, MismatchTrial>()
  const tiers: CandidateCounts = { reference: 0, subject: 0 }
  const stillFails = async (candidate: Case, worker: number): Promise<CandidateResult> =>
    options.isKept
      ? ask(candidate, worker)
      : ((await ignoreLossOrInterrupt(() => ask(candidate, worker))) ?? NOT_RUN)
  const ask = async (candidate: Case, worker: number): Promise<CandidateResult> => {
    const sides = workerSides[worker] as Sides
    if (!keepsOriginals(candidate.plan, options.original.plan))
      return { fails: false, instead: 'a statement no longer matches its translation' }
    const side = { settings, oracles, profile: sides.profile }
    const reference = await executeOnTarget(candidate.plan, sides.reference, side)
    const isWireOracle = options.signature.oracle === 'wire'
    if (isWireOracle && haveVariantsDiverged(candidate.plan, options.original.plan, reference))
      return { fails: false, instead: 'its protocol modes no longer send the same statement' }
    const refused = findRejectionReason(candidate.plan, reference, options)
    tiers[refused === undefined ? 'subject' : 'reference'] += 1
    if (refused !== undefined) return { fails: false, instead: refused }
    const answer = await runOnSubject(candidate.plan, { reference, sides }, options)
    if ('instead' in answer) return { fails: false, instead: answer.instead }
    shown.set(candidate, answer)
    return { fails: true }
  }
  return { stillFails, tiers, shown: (candidate) => shown.get(candidate) }
}

const NOT_RUN: CandidateResult = { fails: false, instead: 'it could not be run' }

/**
 * The sides get different texts of an original, so an edit of one would create a mismatch. The
 * translation of a FETCH also depends on all earlier statements of its cursor.
 */
function keepsOriginals(candidate: Plan, before: Plan): boolean {
  const list = (plan: Plan, isListed: (one: Statement) => unknown): readonly string[] =>
    statementsOf(plan)
      .filter(isListed)
      .map(({ sql, postgres, params, delivery }) =>
        JSON.stringify([sql, postgres, params, delivery]),
      )
  const kept = list(candidate, ({ isOriginal }) => isOriginal)
  if (kept.length === 0) return true
  const known = new Set(list(before, ({ isOriginal }) => isOriginal))
  const cursors = list(before, isOriginalCursor)
  return (
    kept.every((one) => known.has(one)) &&
    list(candidate, isOriginalCursor).every((one, at) => one === cursors[at])
  )
}

/**
 * Plans for which a healthy server may legitimately differ from the reference. Reduction must not
 * produce one.
 */
const MAY_DIFFER: Readonly<Record<string, (plan: Plan, kind: MismatchKind) => boolean>> = {
  // Any two servers have different databases, schemas and tables.
  'it lists what else the server has': (plan, kind) =>
    severityRank(kind) === severityRank('value') &&
    statementsOf(plan).some(
      ({ sql }) => LISTS.test(sql) && !matchesInOrder(sql, /\bWHERE\b/i, /\$\{/),
    ),
  // DuckDB accepts a DEALLOCATE without a PREPARE, and PostgreSQL does not.
  'nothing is prepared': (plan) => {
    const kinds = statementsOf(plan).map(({ sql }) => statementKind(sql))
    return kinds.includes('DEALLOCATE') && !kinds.includes('PREPARE')
  },
  // A statement keeps its `@compare rows=ordered` when it loses its ORDER BY.
  'no ORDER BY is left': (plan, kind) =>
    kind === 'order' &&
    !statementsOf(plan).some(({ sql, compare }) => compare && /\bORDER\s+BY\b/i.test(sql)),
  // DuckDB types a bare NULL as INTEGER, and PostgreSQL as text.
  'a NULL has no type': (plan, kind) =>
    kind === 'type' &&
    statementsOf(plan).some(({ sql }) => /^SELECT NULL(?: (?:AS )?\w+)?$/i.test(sql)),
}

const LISTS =
  /\b(?:duckdb_(?:databases|schemas|tables|views|columns)|information_schema|pg_catalog)\b/i

/**
 * Whether reduction changed one of several equivalent statements without the others, and the
 * reference has no results to show that they are still equivalent.
 */
function haveVariantsDiverged(plan: Plan, original: Plan, { records }: History): boolean {
  const isUnanswered = (step: Step, at: number) =>
    step.kind === 'statement' && step.statement.same && !hasAnswer(records[at])
  if (!plan.steps.some(isUnanswered)) return false
  const textOf = ({ sql, params }: Statement) => JSON.stringify([sql, params])
  const before = new Set(statementsOf(original).map(textOf))
  const named = statementsOf(plan).filter(({ same }) => same)
  return [...Map.groupBy(named, ({ same }) => same).values()]
    .map((all) => [...new Set(all.map(textOf))])
    .some((texts) => texts.length > 1 && texts.some((text) => !before.has(text)))
}

function findRejectionReason(
  plan: Plan,
  reference: History,
  { signature, original }: CandidateSettings,
): string | undefined {
  if (isAbsent(reference.target)) return undefined
  if (hasCrashed(reference)) return REFERENCE_CRASHED
  for (const [because, mayDiffer] of Object.entries(MAY_DIFFER))
    if (mayDiffer(plan, signature.mismatch) && !mayDiffer(original.plan, signature.mismatch))
      return because
  if (signature.blamesReference?.(plan, reference)) return 'it also reproduces on the reference'
  const anew = findNewFailures(plan, reference, signature)
  if (anew) return describeReferenceRejection(plan, reference, anew)
  if (mayReproduce(plan, reference, signature)) return undefined
  return describeReferenceRejection(plan, reference, new Set(signature.verbs))
}

/**
 * Runs a candidate on the subject until it reproduces the finding or runs out of attempts. Reuses
 * the reference's history.
 */
async function runOnSubject(
  plan: Plan,
  { reference, sides }: { readonly reference: History; readonly sides: Sides },
  { signature, oracles, settings, attempts }: CandidateSettings,
): Promise<MismatchTrial | { readonly instead: string }> {
  for (let attempt = 1; ; attempt += 1) {
    const isAlone = isAbsent(reference.target)
    const side = { settings, oracles, isAlone }
    const subject = await executeOnTarget(plan, sides.subject, {
      ...side,
      profile: undefined,
      screened: reference,
    })
    const followed = await followSubject({ plan, reference, subject }, sides, side)
    let trial = judgeWithOracles(followed.evidence, sides, oracles)
    // A candidate may expose a clock value that the original case rolled back or only counted.
    const needsDeterminismCheck =
      !isAlone &&
      signature.mismatch !== 'nodes' &&
      isDataMismatch(signature.mismatch) &&
      findReproducedMismatch(trial, signature)
    if (settings.repeatsReference || needsDeterminismCheck) {
      const marked = await markNondeterministicResults(followed.evidence, sides, side)
      trial = judgeWithOracles(marked, sides, oracles)
    }
    settings.onTrial?.(trial)
    const mismatch = findReproducedMismatch(trial, signature)
    if (mismatch) return { trial, mismatch }
    if (attempt < attempts()) continue
    // Later oracles do not judge a candidate, so the sides may still differ, as in their final state.
    const instead = describeOutcomeOf(trial)
    return { instead: isAgreement(instead) ? 'this mismatch does not occur' : instead }
  }
}
