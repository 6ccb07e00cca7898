import { hasConsequences } from '../../../compare/consequences.js'
import { isTimeout } from '../../../core/outcome.js'
import { type Plan, statementAt } from '../../../core/plan.js'
import { isDataMismatch } from '../../../core/severity.js'
import { abandonAttempt } from '../../../runner/cases/abandoned-attempt.js'
import {
  CONFIRMATION_RUNS,
  type Doubt,
  findDoubt,
  isConfirmed,
  rerunUntil,
} from '../../../triage/confirm/confirmation-rule.js'
import { formatCheckId, hasWrongData, isAnomaly, isFatal } from './check-result.js'
import { type Change, compareResults, isRegression } from './compare.js'
import { type CaseVerdict, compareEveryRun } from './compare-run.js'
import { excuseChecked } from './excuse-checks.js'
import type { Expectations } from './expectation.js'
import { Instability } from './instability.js'
import { judgeOnNewVersion } from './new-version.js'
import { type CheckContext, type CheckedRun, runChecks } from './run-checks.js'
import { measureUnstableChecks } from './unstable-checks.js'
import { dropSharedVariants } from './varying-reference.js'
import { markAsVariants, markVaryingResults } from './varying-results.js'

export interface ExpectedCase {
  readonly plan: Plan
  readonly repeat?: number
  readonly expectations: Expectations
  readonly instability: Instability
}

/**
 * Runs a case on the subject. After the first hang, statements get shorter timeouts so that known
 * hangs stay cheap. A slow machine can exceed those, so a new hang needs the full timeout.
 */
export async function runOnSubject(
  { plan, repeat, expectations }: Omit<ExpectedCase, 'instability'>,
  context: CheckContext,
): Promise<CheckedRun> {
  // A case with `@repeat` runs until it regresses. A recorded hang is too slow to repeat.
  const isFinal = (run: CheckedRun): boolean =>
    compareResults(expectations, run.results).some(isRegression) ||
    run.trial.evidence.subject.records.some(({ outcomes }) => outcomes.some(isTimeout))
  const runIn = (on: CheckContext) => runChecks(plan, on, { repeat, isFinal })
  if (plan.clients) return runIn(withFullTimeout(context))
  const run = await runIn(context)
  const timeoutNs = BigInt(context.settings.timeoutMs) * 1_000_000n
  const cutEarly = run.trial.evidence.subject.records.find(
    ({ outcomes, stepIndex, invokedNs, completedNs }) =>
      outcomes.some(isTimeout) &&
      completedNs - invokedNs < timeoutNs &&
      expectations.get(`step ${stepIndex + 1} no-hang`)?.status !== 'fail' &&
      run.results.has(`step ${stepIndex + 1} no-hang`),
  )
  if (!cutEarly) return run
  await abandonAttempt(run.trial, { steps: [cutEarly.stepIndex], reason: 'disturbed' }, context)
  return runIn(withFullTimeout(context))
}

export function withFullTimeout(context: CheckContext): CheckContext {
  return { ...context, settings: { ...context.settings, isTimeoutFixed: true } }
}

/** Decides which checks of a finished run have regressed. Nothing is reduced or grouped here. */
export async function judgeCase(
  first: CheckedRun,
  expected: ExpectedCase,
  context: CheckContext,
): Promise<CaseVerdict> {
  const confirm = (run: CheckedRun) => confirmRegressions(run, expected, context)
  return measureUnstableChecks(await confirm(first), expected.expectations, async () =>
    confirm(await runOnSubject(expected, context)),
  )
}

async function confirmRegressions(
  first: CheckedRun,
  expected: ExpectedCase,
  context: CheckContext,
): Promise<CaseVerdict> {
  const { expectations } = expected
  const compare = (one: CheckedRun) => compareEveryRun(one, expectations, context)
  const variants: CaseVerdict[] = []
  const rerun = async (): Promise<CaseVerdict> => {
    const all = await compare(await runOnSubject(expected, context))
    variants.push(...all)
    return all[0]
  }
  const attempts: Attempt[] = []
  const judge = async (run: CheckedRun): Promise<void> => {
    for (const compared of await compare(run)) {
      const own = await dropSharedVariants(compared, expectations, context)
      const asRecorded = await markVaryingResults(own, expected, rerun)
      if (asRecorded.run !== own.run) variants.push(own)
      const moved = asRecorded.changes.some(isRegression) && (await context.openNewVersion?.())
      const verdict = moved ? await judgeOnNewVersion(asRecorded, expectations, moved) : asRecorded
      attempts.push({ verdict, suspects: listSuspects(verdict, expected, context) })
    }
  }
  await judge(first)
  const [original] = attempts as [Attempt]
  const hasSuspects = attempts.some(({ suspects }) => suspects.length > 0)
  const listOthers = (attempt: Attempt): Attempt[] => attempts.filter((one) => one !== attempt)
  const findConfirmed = (): Attempt | undefined =>
    attempts.find((attempt) =>
      attempt.suspects.some((one) => isRecurring(one, listOthers(attempt))),
    )
  await rerunUntil(async () => judge(await runOnSubject(expected, context)), {
    runsMax: CONFIRMATION_RUNS,
    isDecided: () => !hasSuspects || findConfirmed() !== undefined,
  })
  for (const one of attempts) excuseChecked(markFlaky(one, listOthers(one)), expectations)
  for (const one of variants) excuseChecked(markAsVariants(one, expected), expectations)
  const decisive = findConfirmed() ?? original
  return markFlaky(decisive, listOthers(decisive))
}

interface Attempt {
  readonly verdict: CaseVerdict
  readonly suspects: readonly Suspect[]
}

/** A regressed check, before confirmation. */
interface Suspect {
  readonly change: Change
  readonly doubt: Doubt
  /** It recurs in a run that has a suspect with the same key. */
  readonly key: string
}

/** An intermittent bug strikes different statements in each run, so most recurrence is counted per case. */
const WHOLE_CASE = 'case'

function isRecurring({ doubt, key }: Suspect, others: readonly Attempt[]): boolean {
  const seen = others.filter(({ suspects }) => suspects.some((one) => one.key === key)).length
  return isConfirmed(doubt, { seen: Math.min(seen, CONFIRMATION_RUNS), of: CONFIRMATION_RUNS })
}

/** If the case fails before all reruns are done, its other regressions stand, because they may be consequences. */
function markFlaky({ verdict, suspects }: Attempt, others: readonly Attempt[]): CaseVerdict {
  if (others.length < CONFIRMATION_RUNS) return verdict
  const flaky = new Set(
    suspects.filter((one) => !isRecurring(one, others)).map(({ change }) => change),
  )
  return {
    ...verdict,
    changes: verdict.changes.map((one) => (flaky.has(one) ? { ...one, kind: 'flaky' } : one)),
  }
}

function listSuspects(
  { run, changes }: CaseVerdict,
  expected: ExpectedCase,
  { oracles }: CheckContext,
): Suspect[] {
  const { plan, expectations, instability } = expected
  const own = Instability.of(expectations)
  const disturbedFrom = findDisturbance(run, expected)
  const cancelAt = plan.steps.findIndex(
    (_, at) => statementAt(plan, at)?.wire?.cancelAfterMs !== undefined,
  )
  const hasDataAnomaly = [...expectations.values()].some(
    (one) => isAnomaly(one) && isDataMismatch(one.name.replace(/[/:].*/, '')),
  )
  return changes.filter(isRegression).map((change): Suspect => {
    const { result } = change
    const id = formatCheckId(change)
    if (isFatal(result?.failure)) return { change, doubt: undefined, key: id }
    const at = result?.stepIndex ?? Infinity
    const mayCancel = cancelAt >= 0 && at >= cancelAt
    if (!result || mayCancel || own.strikesAtRandom(result))
      return { change, doubt: 'timing', key: id }
    // Wrong data counts the first time, unless this case's own recording has a bug that can cause it.
    const isData = hasWrongData(result.failure)
    if (!isData && instability.strikesAtRandom(result))
      return { change, doubt: 'timing', key: 'random' }
    // No recording has every anomaly that concurrent clients can meet.
    const mayBeOld =
      (plan.clients !== undefined && (!isData || hasDataAnomaly)) ||
      (!isData && instability.includes(result)) ||
      at > disturbedFrom
    const doubt = findDoubt(
      oracles.find(({ name }) => name === result.oracle),
      mayBeOld,
    )
    return { change, doubt, key: plan.clients || doubt === 'timing' ? id : WHOLE_CASE }
  })
}

/** Returns the first step at which an old, intermittent bug may have made the two sides diverge. */
function findDisturbance(
  { results, trial }: CheckedRun,
  { expectations, instability }: ExpectedCase,
): number {
  for (const [id, result] of results) {
    const isIntermittent = instability.includes(result) && expectations.get(id)?.status !== 'fail'
    if (
      isIntermittent &&
      result.failure &&
      hasConsequences(result.failure.mismatch, trial.evidence)
    )
      return result.stepIndex ?? Infinity
  }
  return Infinity
}
