import { isTimeout } from '../../../core/outcome.js'
import { abandonAttempt } from '../../../runner/cases/abandoned-attempt.js'
import { type Change, compareResults, dropUnreachedFixes, isRegression } from './compare.js'
import { type CaseVerdict, compareEveryRun } from './compare-run.js'
import { confirmChanges, type Verdicts } from './confirm-changes.js'
import { markCutOff } from './cut-off.js'
import type { ExpectedCase } from './expected-case.js'
import { dropSharedVariants, markDisturbedSteps } from './experiments.js'
import { markExposed, markRemainingBug } from './masked-failures.js'
import { judgeOnNewVersion } from './new-version.js'
import { type CheckContext, type CheckedRun, runChecks } from './run-checks.js'
import { addUnrecorded, isUnrecorded } from './unrecorded.js'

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
  const isClean = expectations.values().every(({ status }) => status === 'pass')
  const staleRuns = isClean ? undefined : 'avoid'
  const runIn = (on: CheckContext) =>
    runChecks(plan, { ...on, settings: { ...on.settings, staleRuns } }, { repeat, isFinal })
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
  const onChanges = (changes: readonly Change[]) => seen.push(...changes.filter(isUnrecorded))
  const verdict = await judgeCase(first, { ...recorded, onChanges, confirmsFixes: true }, context)
  return { ...verdict, changes: addUnrecorded(dropUnreachedFixes(verdict.changes), seen) }
}

/** Decides which checks of a finished run have regressed. Nothing is reduced or grouped here. */
export async function judgeCase(
  first: CheckedRun,
  expected: ExpectedCase,
  context: CheckContext,
): Promise<CaseVerdict> {
  const judge = async (run: CheckedRun): Promise<Verdicts> => {
    const [own, ...others] = await compareEveryRun(run, expected, context)
    const all: [CaseVerdict, ...CaseVerdict[]] = [await explain(own, expected, context)]
    for (const one of others) all.push(await explain(one, expected, context))
    return all
  }
  const runAgain = async (): Promise<Verdicts> => judge(await runOnSubject(expected, context))
  return confirmChanges(await judge(first), expected, { runAgain, oracles: context.oracles })
}

/** Clears the regressions of one execution that a recording or an experiment explains. */
async function explain(
  compared: CaseVerdict,
  expected: ExpectedCase,
  context: CheckContext,
): Promise<CaseVerdict> {
  const exposed = await markRemainingBug(markExposed(compared, expected), expected, context)
  const own = await dropSharedVariants(exposed, expected, context)
  const moved = own.changes.some(isRegression) && (await context.openNewVersion?.())
  const current = moved ? await judgeOnNewVersion(own, expected, moved) : own
  const reached = await markCutOff(current, expected, moved || context)
  return markDisturbedSteps(reached, expected, moved || context)
}
