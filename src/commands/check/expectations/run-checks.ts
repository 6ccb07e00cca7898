import type { CaseId, Plan } from '../../../core/plan.js'
import type { SettingValues } from '../../../execute/both-sides/endpoint-settings.js'
import type { Ledger } from '../../../execute/both-sides/ledger.js'
import { repeatAsReference } from '../../../execute/both-sides/one-side.js'
import { judgeWithOracles, type Trial } from '../../../execute/both-sides/trial.js'
import { retryAfterTargetLoss } from '../../../execute/both-sides/until-reached.js'
import type { Claim } from '../../../report/events.js'
import { type CaseContext, runCase } from '../../../runner/cases/run-case.js'
import type { Workers } from '../../../runner/loop/workers.js'
import type { Investigation } from '../../../triage/confirm/investigation.js'
import { judgeDeterministicResults } from '../../../triage/excuse/reference-stability.js'
import type { CheckResults } from './check-result.js'
import { checkTrial } from './check-trial.js'

export interface CheckContext
  extends CaseContext,
    Pick<Investigation, 'perturbed' | 'nowMs' | 'grammar' | 'reduceBudgetMs' | 'tell'> {
  readonly listMutantClaims?: () => readonly Claim[]
  /** Returns the same context with DuckLake clients as its sides. Unset if these sides are clients. */
  readonly openLake?: () => Promise<CheckContext | { readonly because: string }>
  readonly ledger?: Ledger
  /** Absent if cases must run one at a time. */
  readonly workers?: Workers
  readonly serverSettings?: SettingValues
  readonly describeLateCrash?: () => Promise<string | undefined>
  /** Set if the server has moved to another DuckDB version. Resolves to undefined if that version is unavailable. */
  readonly openNewVersion?: () => Promise<CheckContext | undefined>
}

/** One finished execution of a case. */
export interface CheckedRun {
  readonly trial: Trial
  readonly results: CheckResults
}

/** Throws TargetLost or Interrupted, so a run that was cut short never has results. */
export async function runChecks(
  plan: Plan,
  context: CheckContext,
  { repeat, isFinal }: { repeat?: number; isFinal?: (run: CheckedRun) => boolean } = {},
): Promise<CheckedRun> {
  const isLast = isFinal && ((trial: Trial) => isFinal(toCheckedRun(trial, context)))
  return toCheckedRun(await runCase({ header: { repeat }, plan }, context, isLast), context)
}

export function toCheckedRun(trial: Trial, { sides }: CheckContext): CheckedRun {
  return { trial, results: checkTrial(trial, sides.profile) }
}

/** Runs the reference again, also with other settings, and drops the checks for which it disagrees with itself. */
export async function dropNondeterministic(
  run: CheckedRun,
  context: CheckContext,
): Promise<CheckedRun> {
  const { concurrent, unrepeated } = run.trial.evidence
  if (concurrent || unrepeated) return run
  const { sides, oracles, settings, signal } = context
  const options = { settings, oracles, perturbed: await context.perturbed() }
  const trial = await retryAfterTargetLoss(sides, signal, () =>
    judgeDeterministicResults(run.trial, sides, options),
  )
  return toCheckedRun(trial, context)
}

/** Judges the subject's results against a new run of the context's reference. */
export async function rerunReference(
  { trial: { evidence, execution } }: CheckedRun,
  { sides, settings, oracles }: CheckContext,
): Promise<CheckedRun> {
  const { profile } = sides
  const history = await repeatAsReference(evidence, sides.reference, { settings, oracles, profile })
  // The replay of concurrent clients has no final state if their order is unknown.
  const reference = evidence.reference.state.length > 0 ? history : { ...history, state: [] }
  const trial = { ...judgeWithOracles({ ...evidence, reference }, sides, oracles), execution }
  return { trial, results: checkTrial(trial, profile) }
}

/** The context in which a case's executions are logged. A recording has none, because it accepts every failure. */
export function observeCase<Context extends CheckContext>(context: Context, from: CaseId): Context {
  const { ledger, settings } = context
  return { ...context, settings: { ...settings, observer: ledger && { ledger, from } } }
}
