import type { Case } from '../../core/case.js'
import { hasOnlyFailedLogins, type InternalLoss } from '../../core/history.js'
import type { Oracle } from '../../core/verdict.js'
import { findFirstMismatch, type Trial, tryPlan } from '../../execute/both-sides/trial.js'
import type { Sides, TrialSettings } from '../../execute/both-sides/trial-settings.js'
import { retryAfterTargetLoss } from '../../execute/both-sides/until-reached.js'
import { rerun } from '../../triage/confirm/reruns.js'
import { abandonAttempt } from './abandoned-attempt.js'

const LOGIN_RETRIES_MAX = 2

export interface CaseContext {
  readonly sides: Sides
  readonly oracles: readonly Oracle[]
  readonly settings: TrialSettings
  readonly signal: AbortSignal
  /**
   * If set, a case whose login fails is run again, and this must report that. A
   * search leaves it unset, because an occasional failed login is one of the bugs that it looks for.
   */
  readonly onLoginRetry?: () => void
  /** See `OpenedSides`. A search leaves it unset, because its triage receives each loss immediately. */
  readonly takeInternalLoss?: () => InternalLoss | undefined
}

/**
 * Runs a case on both sides. Every command uses this. A case with `@repeat` runs until `isFinal`
 * holds, by default until a run does not agree, and the last run is returned. Throws TargetLost and
 * Interrupted.
 */
export async function runCase(
  { header: { repeat = 1 }, plan }: Case,
  context: CaseContext,
  isFinal: (trial: Trial) => boolean = (trial) => !isAgreeing(trial),
): Promise<Trial> {
  const run = (): Promise<Trial> => runWithLoginRetries(plan, context)
  let trial = await run()
  const reruns = await rerun(
    async () => {
      trial = await run()
      return true
    },
    { runsMax: repeat - 1, isDecided: () => context.signal.aborted || isFinal(trial) },
  )
  return { ...trial, runs: reruns.length + 1 }
}

/** Whether the trial, or another execution of its case, has a mismatch that awaits triage. */
export function hasMismatch(trial: Trial): boolean {
  const { execution } = trial
  const isOpen = execution?.ledger.listOpen(execution.from).some(({ isReceived }) => !isReceived)
  return isOpen || findFirstMismatch(trial) !== undefined
}

/** Also checks for lost responses, which most oracles do not treat as a mismatch. */
export function isAgreeing(trial: Trial): boolean {
  const { evidence, verdicts } = trial
  if (hasMismatch(trial) || evidence.subject.internalLoss || listUnknown(trial).length > 0)
    return false
  return verdicts.some(({ verdict }) => verdict.kind === 'agree')
}

/**
 * A server that reuses its database connections can reject a login because of the state that an
 * earlier case left. Every result of this case would then depend on the order of the cases. A login
 * that keeps failing is returned as it is.
 */
async function runWithLoginRetries(plan: Case['plan'], context: CaseContext): Promise<Trial> {
  const { onLoginRetry } = context

  for (let retries = 0; ; retries += 1) {
    const trial = await runOnce(plan, context)
    if (!onLoginRetry || retries === LOGIN_RETRIES_MAX || !hasFailedLogin(trial)) return trial
    await abandonFailedLogin(trial, context)
    onLoginRetry()
  }
}

export function abandonFailedLogin(trial: Trial, context: CaseContext): Promise<void> {
  return abandonAttempt(
    trial,
    { steps: listUnansweredSteps(trial), reason: 'failed-login' },
    context,
  )
}

async function runOnce(
  plan: Case['plan'],
  { sides, oracles, settings, signal, takeInternalLoss }: CaseContext,
): Promise<Trial> {
  const trial = await retryAfterTargetLoss(sides, signal, () =>
    tryPlan(plan, sides, oracles, settings),
  )
  const internalLoss = takeInternalLoss?.()
  // If one of the case's own statements got no response, the loss is only a consequence.
  if (!internalLoss || listUnknown(trial).some(({ isOpened }) => isOpened !== false)) return trial
  const { evidence } = trial
  return { ...trial, evidence: { ...evidence, subject: { ...evidence.subject, internalLoss } } }
}

export function hasFailedLogin({ evidence: { concurrent, subject } }: Trial): boolean {
  return !concurrent && hasOnlyFailedLogins(subject)
}

function listUnknown({ evidence }: Trial) {
  return evidence.subject.records
    .flatMap(({ outcomes }) => outcomes)
    .filter((outcome) => outcome.kind === 'unknown')
}

export function listUnansweredSteps({ evidence }: Trial): readonly number[] {
  return evidence.subject.records.flatMap(({ outcomes, stepIndex }) =>
    outcomes.some(({ kind }) => kind === 'unknown') ? stepIndex : [],
  )
}
