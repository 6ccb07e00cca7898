import { isTimeout } from '../../../core/outcome.js'
import { statementAt } from '../../../core/plan.js'
import { isDataMismatch } from '../../../core/severity.js'
import { abandonAttempt } from '../../../runner/cases/abandoned-attempt.js'
import {
  CONFIRMATION_RUNS,
  type Doubt,
  findDoubt,
  isConfirmed,
  rerun as rerunUntil,
} from '../../../triage/confirm/reruns.js'
import { formatCheckId, hasWrongData, isAnomaly, isFatal, parseStepIndex } from './check-result.js'
import { type Change, compareResults, isRegression } from './compare.js'
import { type CaseVerdict, compareEveryRun } from './compare-run.js'
import { markDisturbedSteps } from './disturbed-steps.js'
import { excuseChecked } from './excuse-checks.js'
import type { ExpectedCase } from './expected-case.js'
import { Instability } from './instability.js'
import { keepLastingChanges } from './lasting-changes.js'
import { markExposed, markRemainingBug } from './masked-failures.js'
import { judgeOnNewVersion } from './new-version.js'
import { type CheckContext, type CheckedRun, runChecks } from './run-checks.js'
import { isTimingFault } from './timing.js'
import { addUnrecorded, isUnrecorded } from './unrecorded.js'
import { measureUnstableChecks } from './unstable-checks.js'
import { dropSharedVariants } from './varying-reference.js'
import { markAsVariants, markVaryingResults } from './varying-results.js'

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

/** Like `judgeCase`, but also confirms the changes for which the user is told to record again. */
export async function judgeRecordedCase(
  first: CheckedRun,
  recorded: ExpectedCase,
  context: CheckContext,
): Promise<CaseVerdict> {
  const seen: Change[] = []
  const expected: ExpectedCase = {
    ...recorded,
    onChanges: (changes) => seen.push(...changes.filter(isUnrecorded)),
  }
  const judged = await judgeCase(first, expected, context)
  const verdict = await keepLastingChanges(judged, expected, () => rerunCase(expected, context))
  return { ...verdict, changes: addUnrecorded(verdict.changes, seen) }
}

/** Decides which checks of a finished run have regressed. Nothing is reduced or grouped here. */
export async function judgeCase(
  first: CheckedRun,
  expected: ExpectedCase,
  context: CheckContext,
): Promise<CaseVerdict> {
  const verdict = await confirmRegressions(first, expected, context)
  return measureUnstableChecks(verdict, expected, () => rerunCase(expected, context))
}

async function rerunCase(expected: ExpectedCase, context: CheckContext): Promise<CaseVerdict> {
  return confirmRegressions(await runOnSubject(expected, context), expected, context)
}

async function confirmRegressions(
  first: CheckedRun,
  expected: ExpectedCase,
  context: CheckContext,
): Promise<CaseVerdict> {
  const { expectations } = expected
  const compare = async (one: CheckedRun) => {
    const [verdict, ...others] = await compareEveryRun(one, expected, context)
    const expose = (each: CaseVerdict) => markExposed(each, expected.masked)
    return [expose(verdict), ...others.map(expose)] as const
  }
  const variants: CaseVerdict[] = []
  const rerun = async (): Promise<CaseVerdict> => {
    context.tell?.('rerunning a case to see whether its wrong result is random')
    const all = await compare(await runOnSubject(expected, context))
    variants.push(...all)
    return all[0]
  }
  const attempts: Attempt[] = []
  let needsReruns = false
  const judge = async (run: CheckedRun): Promise<void> => {
    for (const compared of await compare(run)) {
      const exposed = await markRemainingBug(compared, expected, context)
      const own = await dropSharedVariants(exposed, expected, context)
      const asRecorded = await markVaryingResults(own, expected, rerun)
      if (asRecorded.run !== own.run) variants.push(own)
      const moved = asRecorded.changes.some(isRegression) && (await context.openNewVersion?.())
      const current = moved ? await judgeOnNewVersion(asRecorded, expected, moved) : asRecorded
      const timed = markTimingFaults(current, expected)
      const verdict = await markDisturbedSteps(timed, expected, moved || context)
      // The step that was left out may have a new bug too, which shows when its old one does not strike.
      needsReruns ||= timed.changes.some(isRegression)
      attempts.push({ verdict, suspects: listSuspects(verdict, expected, context) })
    }
  }
  await judge(first)
  const [original] = attempts as [Attempt]
  const listOthers = (attempt: Attempt): Attempt[] => attempts.filter((one) => one !== attempt)
  const findConfirmed = (): Attempt | undefined =>
    attempts.find((attempt) =>
      attempt.suspects.some((one) => isRecurring(one, listOthers(attempt))),
    )
  await rerunUntil(async () => judge(await runOnSubject(expected, context)).then(() => true), {
    runsMax: CONFIRMATION_RUNS,
    isDecided: () => !needsReruns || findConfirmed() !== undefined,
  })
  for (const one of attempts) excuseChecked(markFlaky(one, listOthers(one)), expectations)
  for (const one of variants) excuseChecked(markAsVariants(one, expected), expectations)
  const decisive = findConfirmed() ?? original
  return markFlaky(decisive, listOthers(decisive))
}

/** Such a fault is flaky, like the checks that it keeps from executing, unless `measureUnstableChecks` finds it frequent. */
function markTimingFaults(verdict: CaseVerdict, expected: ExpectedCase): CaseVerdict {
  const faults = verdict.changes.filter(
    (one) => isRegression(one) && one.result && isTimingFault(one.result, expected),
  )
  const steps = new Set(faults.flatMap((one) => parseStepIndex(one) ?? []))
  const isCut = (one: Change) => !one.result && steps.has(parseStepIndex(one) ?? -1)
  const evidence = `it is not clearly more frequent than in the ${expected.timedRuns} recorded runs`
  const mark = (one: Change): Change =>
    faults.includes(one) || (isRegression(one) && isCut(one))
      ? { ...one, kind: 'flaky', evidence }
      : one
  return { ...verdict, changes: verdict.changes.map(mark) }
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
  { changes }: CaseVerdict,
  { plan, expectations, instability }: ExpectedCase,
  { oracles }: CheckContext,
): Suspect[] {
  const own = Instability.of(expectations)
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
      (!isData && instability.includes(result))
    const doubt = findDoubt(
      oracles.find(({ name }) => name === result.oracle),
      mayBeOld,
    )
    return { change, doubt, key: plan.clients || doubt === 'timing' ? id : WHOLE_CASE }
  })
}
