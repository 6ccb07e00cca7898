import { hasConsequences } from '../../../compare/consequences.js'
import { listWrongObjects, traceDamage } from '../../../compare/damage.js'
import { volatileCall } from '../../../compare/determined/volatile.js'
import { isWithin } from '../../../core/excuse.js'
import { hasFaultSteps } from '../../../core/fault-step.js'
import { statementsOf } from '../../../core/plan.js'
import { judgeWithOracles } from '../../../execute/both-sides/trial.js'
import { rerun } from '../../../triage/confirm/reruns.js'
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
import { type CheckContext, rerunReference, toCheckedRun } from './run-checks.js'
import { isTimingFault } from './timing.js'

/** The intermittent bug may strike another step of the rerun, which is then left out too. */
const EDITED_RUNS_MAX = 3
const REFERENCE_RUNS_MAX = 30

/**
 * An intermittent failure of the recording can disturb the later steps of an execution. The case runs again
 * without its step, and the later failures that are gone then are flaky. Crashes and hangs always remain,
 * and so does wrong data in an object that the step cannot have changed.
 */
export async function markDisturbedSteps(
  verdict: CaseVerdict,
  expected: ExpectedCase,
  context: CheckContext,
): Promise<CaseVerdict> {
  const { evidence } = verdict.run.trial
  const { plan } = evidence
  const isEditable = !expected.plan.clients && plan.steps.length === expected.plan.steps.length
  if (!isEditable || hasFaultSteps(plan) || !verdict.changes.some(isRegression)) return verdict
  const causes = listIntermittent(verdict.run.results, expected)
  // A wrong response alone cannot explain wrong data.
  const writes = causes.filter(
    (one) => one.failure && hasConsequences(one.failure.mismatch, evidence),
  )
  const damage = traceDamage(evidence, context.sides.profile, writes.map(locate))
  const mayFollow = (change: Change): boolean => {
    const { failure, stepIndex } = change.result ?? {}
    const isEarlier = (one: CheckResult): boolean => locate(one) < locate(change.result ?? change)
    if (!isRegression(change) || isFatal(failure)) return false
    if (!failure || !hasWrongData(failure)) return causes.some(isEarlier)
    const objects = failure.all.flatMap(listWrongObjects)
    return writes.some(isEarlier) && isWithin(damage, { stepIndex, objects })
  }
  const candidates = verdict.changes.filter(mayFollow)
  const gone = new Map<Change, string>()
  /** Returns the regressions among these results. */
  const clear = (
    among: readonly Change[],
    results: CheckResults,
    because: string,
  ): readonly Change[] => {
    const regressed = compareResults(expected.expectations, results).filter(isRegression)
    const ids = new Set(regressed.map(formatCheckId))
    const executed = new Set([...results.values()].map(({ section }) => section))
    for (const one of among)
      if (executed.has(one.section) && !ids.has(formatCheckId(one))) gone.getOrInsert(one, because)
    return regressed
  }
  // The reference predicts what failed writes leave behind, however often the bug would strike again.
  const ofData = candidates.filter(({ result }) => hasWrongData(result?.failure))
  const reference = ofData.length > 0 && evidence.reference.asAnswered?.run
  if (reference) {
    const trial = judgeWithOracles({ ...evidence, reference }, context.sides, context.oracles)
    clear(
      ofData,
      toCheckedRun(trial, context).results,
      "it is what the server's earlier answers promise",
    )
  }
  const omitted = new Set<number>()
  let found = causes
  const runWithout = async (): Promise<boolean> => {
    for (const one of found) omitted.add(locate(one))
    const edited = replaceSteps(startEditing(plan), (step, at) => (omitted.has(at) ? [] : [step]))
    const { asRecorded } = await runEdited(edited, context)
    found = listIntermittent(asRecorded, expected)
    const numbers = [...omitted].map((at) => at + 1).join(', ')
    const because = `it is gone without step ${numbers}, which fails at times`
    return clear(candidates, asRecorded, because).some(({ result }) => isFatal(result?.failure))
  }
  const fatal = await rerun(runWithout, {
    runsMax: EDITED_RUNS_MAX,
    isDecided: (all) => all.includes(true) || gone.size === candidates.length || found.length === 0,
  })
  const mark = (one: Change): Change =>
    gone.has(one) ? { ...one, kind: 'flaky', evidence: gone.get(one), damage } : one
  return fatal.includes(true) ? verdict : { ...verdict, changes: verdict.changes.map(mark) }
}

/** The index of a check's step, or Infinity for the final state. */
function locate(one: Pick<CheckResult, 'section' | 'stepIndex'>): number {
  return one.stepIndex ?? parseStepIndex(one) ?? Infinity
}

/** Lists the failures of steps that the recording had only at times, here or with the same symptom elsewhere. */
function listIntermittent(results: CheckResults, expected: ExpectedCase): readonly CheckResult[] {
  return [...results].flatMap(([id, result]) => {
    const { status } = expected.expectations.get(id) ?? {}
    if (!result.failure || result.stepIndex === undefined || status === 'fail') return []
    return expected.instability.includes(result) || isTimingFault(result, expected) ? result : []
  })
}

/**
 * A DuckDB release can corrupt tables at random, in the server and in the reference alike, and a few
 * reference runs often agree by chance. If one of a case's tables has varied on the reference for no visible reason,
 * also in another case, a regression is therefore dropped if some further run of the reference agrees with the server.
 */
export async function dropSharedVariants(
  verdict: CaseVerdict,
  { expectations, instability }: ExpectedCase,
  context: CheckContext,
): Promise<CaseVerdict> {
  const { plan, concurrent, unrepeated } = verdict.run.trial.evidence
  // A clock or random value varies in every run, so it cannot explain a table that varied only in some.
  const { unstable } = context.sides.profile
  const hasVaried =
    instability.hasRandomTable(expectations) ||
    ((unrepeated?.objects.length ?? 0) > 0 &&
      !statementsOf(plan).some(({ sql }) => volatileCall(sql, unstable)))
  if (concurrent || !hasVaried) return verdict
  const candidates = verdict.changes
    .filter((one) => isRegression(one) && !isFatal(one.result?.failure))
    .map(formatCheckId)
  const listPassing = async (): Promise<readonly string[]> => {
    const { results } = await rerunReference(verdict.run, context)
    const ids = new Set(
      compareResults(expectations, results).filter(isRegression).map(formatCheckId),
    )
    // A check that a rerun did not execute has not passed. Only an oracle's anomalies vanish when they pass.
    return candidates.filter((id) => !ids.has(id) && (id.startsWith('oracle') || results.has(id)))
  }
  const passing = await rerun(listPassing, {
    runsMax: REFERENCE_RUNS_MAX,
    isDecided: (all) => new Set(all.flat()).size === candidates.length,
  })
  const shared = new Set(passing.flat())
  return {
    ...verdict,
    changes: verdict.changes.filter((one) => !shared.has(formatCheckId(one))),
    nondeterministic: verdict.nondeterministic + shared.size,
    shared,
  }
}
