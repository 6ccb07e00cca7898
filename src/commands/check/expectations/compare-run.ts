import { isUsableReference } from '../../../core/history.js'
import { escapeWord, parseStepIndex } from './check-result.js'
import { type Change, compareResults, isRegression } from './compare.js'
import type { Expectations } from './expectation.js'
import { markUnrecorded } from './older-formats.js'
import { type CheckContext, type CheckedRun, dropNondeterministic } from './run-checks.js'

export interface CaseVerdict {
  readonly run: CheckedRun
  readonly changes: readonly Change[]
  /** Recorded checks that could not be evaluated because the reference failed. */
  readonly unverified: number
  /** Recorded checks that were skipped because the reference disagrees with itself. */
  readonly nondeterministic: number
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
