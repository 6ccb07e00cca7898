import { isUsableReference } from '../../../core/history.js'
import type { Plan, Step } from '../../../core/plan.js'
import { findFirstMismatch } from '../../../execute/both-sides/trial.js'
import { escapeWord, formatCheckId, parseStepIndex } from './check-result.js'
import { type Change, compareResults, isRegression } from './compare.js'
import type { ComparedRun } from './excuse-checks.js'
import { excuseChecked } from './excuse-checks.js'
import type { Expectations, Recording } from './expectation.js'
import {
  type CheckContext,
  type CheckedRun,
  dropNondeterministic,
  toCheckedRun,
} from './run-checks.js'
import { markFirstComparisons, markUnrecorded } from './unrecorded.js'

export interface CaseVerdict extends ComparedRun {
  /** Recorded checks that could not be evaluated because the reference failed. */
  readonly unverified: number
  /** Recorded checks that were skipped because the reference disagrees with itself. */
  readonly nondeterministic: number
}

export interface WatchedRecording extends Recording {
  /** Gets the changes of every execution, including the reruns whose verdicts are discarded. */
  readonly onChanges?: (changes: readonly Change[]) => void
}

/**
 * Compares a run, and the case's other executions that have not been compared yet. Returns the run's verdict
 * and those with a new failure, one of which comes first. The mismatches of the others are excused.
 */
export async function compareEveryRun(
  run: CheckedRun,
  expected: WatchedRecording,
  context: CheckContext,
): Promise<readonly [CaseVerdict, ...CaseVerdict[]]> {
  const { expectations, isOutdated, onChanges } = expected
  const { execution, evidence } = run.trial
  if (execution) execution.isReceived = true
  const verdict = await compareRun(run, expected, context)
  onChanges?.(verdict.changes)
  const failed: CaseVerdict[] = []
  for (const open of execution?.ledger.listOpen(execution.from) ?? []) {
    const one = open.parent ?? open
    if (one.isReceived || !one.trial) continue
    one.isReceived = true
    const recorded = moveExpectations(expectations, evidence.plan, one.trial.evidence.plan)
    const other = await compareRun(
      toCheckedRun(one.trial, context),
      { expectations: recorded, isOutdated },
      context,
    )
    const changes = other.changes.filter(
      (change) => change.result && !mayFollowRejection(change, other, recorded),
    )
    // An abandoned attempt has failing checks that only follow from its skipped steps, but no such mismatches.
    const hasMismatch = findFirstMismatch(other.run.trial) !== undefined
    if (hasMismatch) onChanges?.(changes)
    if (hasMismatch && changes.some(isRegression)) failed.push({ ...other, changes })
    else excuseChecked({ ...other, changes }, recorded)
  }
  const [first, ...rest] = failed
  const isNew = (one: Change) =>
    isRegression(one) && one.result && !mayFollowRejection(one, verdict, expectations)
  return first && !verdict.changes.some(isNew) ? [first, verdict, ...rest] : [verdict, ...failed]
}

/** A rejected write changes the values with which a later check fails. */
function mayFollowRejection(change: Change, { run }: CaseVerdict, recorded: Expectations): boolean {
  const at = change.result?.stepIndex ?? Infinity
  const isAfter = run.trial.evidence.rejected?.some(({ stepIndex }) => stepIndex < at) === true
  return isAfter && recorded.get(formatCheckId(change))?.status === 'fail'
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
  recording: Recording,
  context: CheckContext,
): Promise<CaseVerdict> {
  const { expectations } = recording
  const isChanged = compareResults(expectations, raw.results).some(({ kind }) => kind !== 'fixed')
  const run = isChanged ? await dropNondeterministic(raw, context) : raw
  const all = compareResults(expectations, run.results)
  const verified = all.filter((change) => !hasReferenceFailed(change, run))
  const changes = verified.filter((change) => !isNondeterministic(change, run))
  return {
    run,
    changes: markUnrecorded(
      markFirstComparisons(changes, recording, run.trial.evidence.plan),
      recording,
      run.results,
    ),
    unverified: all.length - verified.length,
    nondeterministic: verified.length - changes.length,
  }
}

function hasReferenceFailed(change: Change, { trial }: CheckedRun): boolean {
  if (change.result || !isRegression(change)) return false
  const { records, state } = trial.evidence.reference
  const record = records[parseStepIndex(change) ?? -1]
  // The reference only follows the server in a step that the guard withheld.
  if (record && trial.evidence.subject.records[record.stepIndex]?.rejection === 'withheld')
    return false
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
