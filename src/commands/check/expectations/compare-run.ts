import { isUsableReference } from '../../../core/history.js'
import type { Plan, Step } from '../../../core/plan.js'
import { findFirstMismatch } from '../../../execute/both-sides/trial.js'
import { escapeWord, formatCheckId, parseStepIndex } from './check-result.js'
import { type Change, compareResults, isRegression } from './compare.js'
import type { Expectations } from './expectation.js'
import { markUnrecorded } from './older-formats.js'
import {
  type CheckContext,
  type CheckedRun,
  dropNondeterministic,
  toCheckedRun,
} from './run-checks.js'

export interface CaseVerdict {
  readonly run: CheckedRun
  readonly changes: readonly Change[]
  /** Recorded checks that could not be evaluated because the reference failed. */
  readonly unverified: number
  /** Recorded checks that were skipped because the reference disagrees with itself. */
  readonly nondeterministic: number
}

/** If a case ran several times, returns the verdict of an execution with a regression, or else that of the last. */
export async function compareEveryRun(
  run: CheckedRun,
  expectations: Expectations,
  context: CheckContext,
): Promise<CaseVerdict> {
  const verdict = await compareRun(run, expectations, context)
  const hasNewFailure = (
    { changes, run: { trial } }: CaseVerdict,
    recorded: Expectations,
  ): boolean =>
    changes.some((change) => {
      // A rejected write changes the values with which a later check fails.
      const mayFollow = trial.evidence.rejected?.some(
        ({ stepIndex }) => stepIndex < (change.result?.stepIndex ?? Infinity),
      )
      const isRecorded = recorded.get(formatCheckId(change))?.status === 'fail'
      return isRegression(change) && change.result?.failure && !(isRecorded && mayFollow)
    })
  if (hasNewFailure(verdict, expectations)) return verdict
  for (const trial of run.trial.otherRuns ?? []) {
    const recorded = moveExpectations(expectations, run.trial.evidence.plan, trial.evidence.plan)
    const other = await compareRun(toCheckedRun(trial, context), recorded, context)
    // An abandoned attempt has failing checks that only follow from its skipped steps, but no such mismatches.
    if (findFirstMismatch(other.run.trial) && hasNewFailure(other, recorded))
      return { ...other, changes: other.changes.filter(({ result }) => result) }
  }
  return verdict
}

/** Renumbers the steps for an attempt that still had the statements which were then skipped. */
function moveExpectations(expectations: Expectations, from: Plan, to: Plan): Expectations {
  if (to.steps.length <= from.steps.length) return expectations
  const numbers = new Map(to.steps.map((step, at) => [step, at + 1]))
  const move = (text: string): string =>
    text.replace(
      /(?<=step[ -])\d+/,
      (old) => `${numbers.get(from.steps[Number(old) - 1] as Step) ?? old}`,
    )
  return new Map(
    [...expectations.values()]
      .map((one) => ({ ...one, section: move(one.section), name: move(one.name) }))
      .map((one) => [formatCheckId(one), one]),
  )
}

/** Compares a run with the expectations. A change counts only if the reference is deterministic. */
export async function compareRun(
  raw: CheckedRun,
  expectations: Expectations,
  context: CheckContext,
): Promise<CaseVerdict> {
  const isChanged = compareResults(expectations, raw.results).some(
    ({ kind }) => kind !== 'fixed' && kind !== 'unrecorded',
  )
  const run = isChanged ? await dropNondeterministic(raw, context) : raw
  const all = compareResults(expectations, run.results)
  const verified = all.filter((change) => !hasReferenceFailed(change, run))
  const changes = verified.filter((change) => !isNondeterministic(change, run))
  return {
    run,
    changes: markUnrecorded(changes, expectations, run),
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
    unrepeated.objects.some((key) => escapeWord(`object:${key}`) === change.name)
  )
}
