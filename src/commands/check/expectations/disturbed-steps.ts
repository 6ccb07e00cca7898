import { hasConsequences } from '../../../compare/consequences.js'
import { hasFaultSteps } from '../../../core/fault-step.js'
import {
  type CheckResult,
  type CheckResults,
  formatCheckId,
  hasWrongData,
  isFatal,
  parseStepIndex,
} from './check-result.js'
import { type Change, compareResults, isRegression } from './compare.js'
import type { CaseVerdict } from './compare-run.js'
import { replaceSteps, runEdited, startEditing } from './edited-plan.js'
import type { ExpectedCase } from './expected-case.js'
import type { CheckContext } from './run-checks.js'
import { isTimingFault } from './timing.js'

/** The intermittent bug may strike another step of the rerun, which is then left out too. */
const RERUNS_MAX = 3

/**
 * An intermittent failure of the recording can disturb the later steps of an execution. The case runs again
 * without its step, and the later failures that are gone then are flaky. Crashes and hangs always remain.
 */
export async function markDisturbedSteps(
  verdict: CaseVerdict,
  expected: ExpectedCase,
  context: CheckContext,
): Promise<CaseVerdict> {
  const { results, trial } = verdict.run
  const { plan } = trial.evidence
  if (
    expected.plan.clients ||
    hasFaultSteps(plan) ||
    plan.steps.length !== expected.plan.steps.length
  )
    return verdict
  const causes = listIntermittent(results, expected)
  const mayFollow = (change: Change): boolean => {
    const { failure, stepIndex = parseStepIndex(change) ?? Infinity } = change.result ?? {}
    const isCause = (one: CheckResult): boolean =>
      (one.stepIndex ?? Infinity) < stepIndex &&
      one.failure !== undefined &&
      // A wrong response alone cannot explain wrong data.
      (!hasWrongData(failure) || hasConsequences(one.failure.mismatch, trial.evidence))
    return isRegression(change) && !isFatal(failure) && causes.some(isCause)
  }
  let left = verdict.changes.filter(mayFollow)
  const omitted = new Set<number | undefined>()
  const gone = new Map<Change, string>()
  let found = causes
  for (let runs = 0; runs < RERUNS_MAX && left.length > 0 && found.length > 0; runs += 1) {
    for (const { stepIndex } of found) omitted.add(stepIndex)
    const edited = replaceSteps(startEditing(plan), (step, at) => (omitted.has(at) ? [] : [step]))
    const { asRecorded } = await runEdited(edited, context)
    const regressed = compareResults(expected.expectations, asRecorded).filter(isRegression)
    if (regressed.some(({ result }) => isFatal(result?.failure))) return verdict
    const ids = new Set(regressed.map(formatCheckId))
    const executed = new Set([...asRecorded.values()].map(({ section }) => section))
    const numbers = [...omitted].map((at = 0) => at + 1).join(', ')
    for (const one of left)
      if (executed.has(one.section) && !ids.has(formatCheckId(one)))
        gone.set(one, `it is gone without step ${numbers}, which fails at times`)
    left = left.filter((one) => !gone.has(one))
    found = listIntermittent(asRecorded, expected)
  }
  const mark = (one: Change): Change =>
    gone.has(one) ? { ...one, kind: 'flaky', evidence: gone.get(one) } : one
  return { ...verdict, changes: verdict.changes.map(mark) }
}

/** Lists the failures of steps that the recording had only at times, here or with the same symptom elsewhere. */
function listIntermittent(results: CheckResults, expected: ExpectedCase): readonly CheckResult[] {
  return [...results].flatMap(([id, result]) => {
    const { status } = expected.expectations.get(id) ?? {}
    if (!result.failure || result.stepIndex === undefined || status === 'fail') return []
    return expected.instability.includes(result) || isTimingFault(result, expected) ? result : []
  })
}
