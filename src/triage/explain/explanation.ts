import type { CaseId, Plan, Step } from '../../core/plan.js'
import { type Trial, tryPlan } from '../../execute/both-sides/trial.js'
import type { Sides } from '../../execute/both-sides/trial-settings.js'
import { retryAfterTargetLoss } from '../../execute/both-sides/until-reached.js'
import { spendBudget } from '../confirm/budget.js'
import type { Investigation, InvestigationResult } from '../confirm/investigation.js'
import type { KnownCase } from '../excuse/known/known-case.js'
import type { KnownDifferences } from '../excuse/known/known-differences.js'
import type { CaseDifference } from '../group/case-difference.js'
import { buildFindingDifferenceKey, type Finding } from '../group/finding.js'
import type { WaitingDifference } from '../group/queue.js'
import type { ReportedWrite } from '../group/repeats.js'
import type { FoundMismatch } from '../key/culprit.js'
import type { StaleResultBug } from './stale-answers.js'

/**
 * A special case of triage. Each method is a stage of `triageMismatch`. Known differences with
 * `cause=` and `after=` depend on the existing ones. Prefer a general experiment to a new diagnosis.
 */
export interface Explanation {
  /** Before reduction: reports the mismatch in its own way, or returns undefined to pass it on. */
  explain?(task: TriageTask): Promise<{ readonly cause: Cause | undefined } | undefined>
  /** After reduction: adds to the finding, or replaces it with a more precise one. */
  refine?(finding: Finding, task: TriageTask, reducedWith: Investigation): Promise<Finding>
  /** After the report: returns a rerun of the case that shows what the mismatch masks. */
  uncover?(task: TriageTask, finding: Finding | undefined): Promise<Trial | undefined>
}

/** One mismatch under triage. */
export interface TriageTask {
  readonly waiting: WaitingDifference
  readonly found: FoundMismatch
  readonly context: InvestigatorContext
  readonly investigation: Investigation
  /** Confirms, reduces and refines the mismatch, without reporting it. */
  reduce(): Promise<InvestigationResult>
  /** Reduces and reports the mismatch, without trying further explanations. */
  report(): Promise<Cause | undefined>
  /** Triages a different mismatch in its place, with the explanations that follow. */
  continueWith(other: WaitingDifference): Promise<Cause | undefined>
}

/** What explains a mismatch: the id of a finding, or a known difference. */
export type Cause = string | KnownCase

/** What an investigator needs from the run. */
export interface InvestigatorContext {
  readonly sides: Sides
  readonly known: KnownDifferences
  /**
   * The stale-result probes that have run, each with its finding or known difference. Undefined if
   * the probe passed.
   */
  readonly stale: Map<StaleResultBug, Cause | undefined>
  /** The steps after whose response the server exited. */
  readonly crashingSteps: Set<Step | undefined>
  /** Set if other mismatches wait. The finding is then only confirmed, and this takes it for a later reduction. */
  readonly reduceLater?: (finding: Finding, waiting: WaitingDifference) => void
  /** The findings whose wrong write is known. */
  readonly reportedWrites: readonly ReportedWrite[]
  /** The settings of triage, before they are adapted to one mismatch. */
  readonly investigation: Investigation
  /** The case that the finding records as its origin. */
  readonly origin: CaseId | undefined
  /** Queues the differences of a rerun. */
  readonly consider: (trial: Trial) => Promise<unknown>
  /** Returns the cause of a difference if it is known without a rerun. */
  readonly findCause: (difference: CaseDifference) => Cause | undefined
  /** Triages a difference from a rerun immediately, ahead of the queue. */
  readonly triageNow: (difference: CaseDifference) => Promise<Cause | undefined>
  /** Logs the difference as an occurrence of a finding or known difference. */
  readonly again: (cause: Cause, waiting: WaitingDifference, isConsequence: boolean) => void
  /** Makes later differences with the same fingerprint count as occurrences of a finding. */
  readonly repeat: (id: string, difference: CaseDifference) => void
  /** Logs a trial's wrong rows from `fromStep` onward under the known difference that caused them. */
  readonly follows: (known: KnownCase, trial: Trial, fromStep: number) => void
  /** Reports a trial's differences as findings that did not reproduce. */
  readonly reportAsSeen: (trial: Trial, observed: string) => void
  /**
   * Records the result. Returns its cause if it is a known difference or a finding that may explain
   * other mismatches.
   */
  readonly conclude: (waiting: WaitingDifference, result: InvestigationResult) => Cause | undefined
}

export function runPlan({ context, investigation }: TriageTask, plan: Plan): Promise<Trial> {
  return tryPlan(plan, context.sides, investigation.oracles, investigation.settings)
}

/** Runs an experiment within the finding's budget. Returns undefined if the budget ends first. */
export function withinBudget<T>(
  task: TriageTask,
  experiment: (limited: TriageTask) => Promise<T>,
): Promise<T | undefined> {
  return spendBudget(task.investigation, (settings) =>
    experiment({ ...task, investigation: { ...task.investigation, settings } }),
  )
}

/** Like `withinBudget`, except that an experiment that may match a known difference decides the verdict, and always runs. */
export function searchCause<T>(
  task: TriageTask,
  experiment: (limited: TriageTask) => Promise<T>,
): Promise<T | undefined> {
  return retryUntilReachable(task, () =>
    task.context.known.isEmpty ? withinBudget(task, experiment) : experiment(task),
  )
}

export function retryUntilReachable<T>({ context }: TriageTask, act: () => Promise<T>): Promise<T> {
  return retryAfterTargetLoss(context.sides, context.investigation.signal, act)
}

export function findKnownForFinding(
  { context }: TriageTask,
  finding: Finding,
): KnownCase | undefined {
  return context.known.ofFinding(finding, buildFindingDifferenceKey(finding, context.sides))
}
