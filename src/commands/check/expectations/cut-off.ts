import { hasFaultSteps } from '../../../core/fault-step.js'
import type { StepRecord } from '../../../core/history.js'
import { rerun } from '../../../triage/confirm/reruns.js'
import { wasUnread } from './broken-responses.js'
import { type CheckResults, formatCheckId, parseStepIndex } from './check-result.js'
import { type Change, compareResults, isRegression } from './compare.js'
import type { CaseVerdict } from './compare-run.js'
import { replaceSteps, runEdited, startEditing } from './edited-plan.js'
import type { Expectations } from './expectation.js'
import type { ExpectedCase } from './expected-case.js'
import type { CheckContext, CheckedRun } from './run-checks.js'

/**
 * A session may or may not survive a response that the recording could not read either. If it has ended there, the
 * case runs again without that step. A check that was cut off is flaky if its step then executes without a new failure.
 * Throws TargetLost and Interrupted.
 */
export async function markCutOff(
  verdict: CaseVerdict,
  { plan, expectations, masked }: ExpectedCase,
  context: CheckContext,
): Promise<CaseVerdict> {
  const isSamePlan = verdict.run.trial.evidence.plan.steps.length === plan.steps.length
  if (!isSamePlan || plan.clients || hasFaultSteps(plan)) return verdict
  const open = new Set(verdict.changes.filter((one) => isRegression(one) && !one.result))
  const evidence = new Map<Change, string>()
  const omitted: string[] = []
  let edited = startEditing(plan)
  const findEnds = ({ trial }: CheckedRun): readonly string[] =>
    trial.evidence.subject.records
      .flatMap((one) => (hasEnded(one) ? (edited.origins[one.stepIndex] ?? []) : []))
      .filter((number) => wasUnread(Number(number) - 1, expectations))
  let ends = findEnds(verdict.run)
  const runWithout = async (): Promise<boolean> => {
    omitted.push(...ends)
    const { origins } = edited
    edited = replaceSteps(edited, (step, at) => (ends.includes(origins[at] ?? '') ? [] : [step]))
    const run = await runEdited(edited, context)
    ends = findEnds(run)
    if (hasNewFailure(run.asRecorded, [expectations, masked?.expectations])) return false
    const executed = new Set([...run.asRecorded.values()].map(({ section }) => section))
    const isCleared = (one: Change): boolean => {
      const number = `${(parseStepIndex(one) ?? -1) + 1}`
      if (omitted.includes(number) || run.asRecorded.has(formatCheckId(one))) return true
      // Without the omitted steps, a statement may have another right outcome, and so other checks.
      const [before, now] = [
        readExpected(verdict.run, Number(number) - 1),
        readExpected(run, edited.origins.indexOf(number)),
      ]
      return executed.has(one.section) && before !== now
    }
    const because = `it executes without step ${omitted.join(', ')}, whose recorded violation has ended the session`
    for (const one of open) if (isCleared(one) && open.delete(one)) evidence.set(one, because)
    return true
  }
  await rerun(runWithout, {
    runsMax: plan.steps.length,
    isDecided: (all) => all.includes(false) || open.size === 0 || ends.length === 0,
  })
  const mark = (one: Change): Change =>
    evidence.has(one) ? { ...one, kind: 'flaky', evidence: evidence.get(one) } : one
  return { ...verdict, changes: verdict.changes.map(mark) }
}

/** The reference's outcomes of a step, or else the objects of its final state. */
function readExpected({ trial }: CheckedRun, stepIndex: number): string {
  const { records, state } = trial.evidence.reference
  const objects = state.flatMap((one) => (one.kind === 'state' ? [...one.objects.keys()] : []))
  return JSON.stringify(records[stepIndex]?.outcomes.map(({ kind }) => kind) ?? objects)
}

function hasEnded({ outcomes, status, isReopened }: StepRecord): boolean {
  return outcomes.at(-1)?.kind === 'violation' && status === undefined && !isReopened
}

/** Whether some failure is in none of these recordings. */
function hasNewFailure(
  results: CheckResults,
  recordings: readonly (Expectations | undefined)[],
): boolean {
  const [first = [], ...others] = recordings.flatMap((recorded) =>
    recorded
      ? [
          compareResults(recorded, results)
            .filter((one) => isRegression(one) && one.result)
            .map(formatCheckId),
        ]
      : [],
  )
  return first.some((id) => others.every((ids) => ids.includes(id)))
}
