import { isTimeout } from '../model/outcome.js'
import { type Plan, statementsOf } from '../model/plan.js'
import { formatCheckId, isFatal, parseStepIndex } from './checks/check-result.js'
import { formatObjectCheck } from './checks/state-checks.js'
import { isUsableReference } from './checks/step-checks.js'
import { type Change, compareResults, isRegression } from './compare.js'
import type { Expectations } from './expectation.js'
import type { Instability } from './instability.js'
import {
  type CheckContext,
  type CheckedRun,
  dropNondeterministic,
  runChecks,
} from './run-checks.js'

/** How often a case is run again to confirm a regression that timing could explain. */
const CONFIRMATION_RUNS = 2

export interface CaseVerdict {
  readonly run: CheckedRun
  readonly changes: readonly Change[]
  /** Recorded checks that could not be evaluated because the reference failed. */
  readonly unverified: number
  /** Recorded checks that were skipped because the reference disagrees with itself. */
  readonly nondeterministic: number
}

export interface ExpectedCase {
  readonly plan: Plan
  readonly expectations: Expectations
  readonly instability: Instability
}

/**
 * Runs a case on the subject. After the first hang, statements get shorter timeouts so that known
 * hangs stay cheap. A slow machine can exceed those, so a new hang needs the full timeout.
 */
export async function runOnSubject(
  { plan, expectations }: Omit<ExpectedCase, 'instability'>,
  context: CheckContext,
): Promise<CheckedRun> {
  if (plan.clients) return runChecks(plan, withFullTimeout(context))
  const run = await runChecks(plan, context)
  const timeoutNs = BigInt(context.settings.timeoutMs) * 1_000_000n
  const isCutEarly = run.trial.evidence.subject.records.some(
    ({ outcomes, stepIndex, invokedNs, completedNs }) =>
      outcomes.some(isTimeout) &&
      completedNs - invokedNs < timeoutNs &&
      expectations.get(`step ${stepIndex + 1} no-hang`)?.status !== 'fail' &&
      run.results.has(`step ${stepIndex + 1} no-hang`),
  )
  return isCutEarly ? runChecks(plan, withFullTimeout(context)) : run
}

function withFullTimeout(context: CheckContext): CheckContext {
  return { ...context, settings: { ...context.settings, isTimeoutFixed: true } }
}

/** Decides which checks of a finished run have regressed. Nothing is reduced or grouped here. */
export async function judgeCase(
  first: CheckedRun,
  expected: ExpectedCase,
  context: CheckContext,
): Promise<CaseVerdict> {
  const verdict = await compareRun(first, expected.expectations, context)
  const regressions = verdict.changes.filter(isRegression)
  const needed = listNeededReproductions(verdict, expected, context)
  // The job already fails, and the other regressions may be consequences of the confirmed one.
  if (regressions.length === 0 || needed.includes(0)) return verdict
  const reruns: ReadonlySet<string>[] = []
  while (reruns.length < CONFIRMATION_RUNS) {
    const again = await compareRun(
      await runOnSubject(expected, context),
      expected.expectations,
      context,
    )
    const repeated = again.changes.filter(isRegression)
    if (listNeededReproductions(again, expected, context).includes(0)) return again
    reruns.push(new Set(repeated.map(formatCheckId)))
  }
  const confirmed = regressions.map((change, at): Change => {
    const count = reruns.filter((ids) => ids.has(formatCheckId(change))).length
    return count >= (needed[at] ?? 0) ? change : { ...change, kind: 'flaky' }
  })
  return {
    ...verdict,
    changes: [...confirmed, ...verdict.changes.filter((one) => !isRegression(one))],
  }
}

/** For each regression: in how many of the confirmation runs it must occur again. */
function listNeededReproductions(
  { run, changes }: CaseVerdict,
  expected: ExpectedCase,
  context: CheckContext,
): number[] {
  // The other failures of this run may be consequences of an old, intermittent bug.
  const isDisturbed =
    !expected.plan.clients &&
    [...run.results].some(
      ([id, result]) =>
        result.failure &&
        expected.instability.includes(result) &&
        expected.expectations.get(id)?.status !== 'fail',
    )
  return changes
    .filter(isRegression)
    .map((change) =>
      isDisturbed && !isFatal(change.result?.failure)
        ? CONFIRMATION_RUNS
        : countNeededReproductions(change, expected, context),
    )
}

function countNeededReproductions(
  change: Change,
  { plan, instability }: ExpectedCase,
  { oracles }: CheckContext,
): number {
  const { result } = change
  if (!result || instability.includes(change)) return CONFIRMATION_RUNS
  if (isFatal(result.failure)) return 0
  const isTimed =
    oracles.some(({ name, needsRepetition }) => name === result.oracle && needsRepetition) ||
    statementsOf(plan).some(({ wire }) => wire?.cancelAfterMs !== undefined)
  if (isTimed) return CONFIRMATION_RUNS
  return plan.clients ? 1 : 0
}

/** Compares a run with the expectations. A change counts only if the reference is deterministic. */
export async function compareRun(
  raw: CheckedRun,
  expectations: Expectations,
  context: CheckContext,
): Promise<CaseVerdict> {
  const isChanged = compareResults(expectations, raw.results).some(({ kind }) => kind !== 'fixed')
  const run = isChanged ? await dropNondeterministic(raw, context) : raw
  const all = compareResults(expectations, run.results)
  const verified = all.filter((change) => !hasReferenceFailed(change, run))
  const changes = verified.filter((change) => !isNondeterministic(change, run))
  return {
    run,
    changes,
    unverified: all.length - verified.length,
    nondeterministic: verified.length - changes.length,
  }
}

function hasReferenceFailed(change: Change, { trial }: CheckedRun): boolean {
  if (change.result || !isRegression(change)) return false
  const { records, state } = trial.evidence.reference
  const record = records[parseStepIndex(change) ?? -1]
  if (record) return !isUsableReference(record)
  const isLost = records.some(({ outcomes }) => outcomes.some(({ kind }) => kind === 'unknown'))
  return isLost || state.some(({ kind }) => kind === 'unavailable')
}

function isNondeterministic(change: Change, { trial }: CheckedRun): boolean {
  const { unrepeated } = trial.evidence
  if (change.result || !unrepeated) return false
  const stepIndex = parseStepIndex(change)
  return (
    unrepeated.answers.some((answer) => answer.stepIndex === stepIndex) ||
    unrepeated.objects.some((key) => formatObjectCheck(key) === change.name)
  )
}
