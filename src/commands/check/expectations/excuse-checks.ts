import { type Excuse, type ExcuseReason, mayExcuse } from '../../../core/excuse.js'
import { groupBy } from '../../../core/group-by.js'
import { excuseObservation } from '../../../triage/excuse/excuses.js'
import { formatCheckId } from './check-result.js'
import type { Change } from './compare.js'
import { compareResults } from './compare.js'

import type { Expectations } from './expectation.js'
import { type CheckContext, type CheckedRun, toCheckedRun } from './run-checks.js'

/**
 * Excuses the mismatches of one execution that are no regression, each by the checks of its oracle and step.
 * `excuse` replaces the reason that those checks give.
 */
export function excuseChecked(
  { run, changes }: { readonly run: CheckedRun; readonly changes: readonly Change[] },
  expectations: Expectations,
  excuse?: Excuse,
): void {
  const { execution, evidence } = run.trial
  const locate = (oracle: string, stepIndex?: number): string =>
    evidence.concurrent ? oracle : `${oracle} ${stepIndex}`
  const failed = groupBy(
    [...run.results.values()].filter(({ failure }) => failure),
    (one) => locate(one.oracle, one.stepIndex),
  )
  const kinds = new Map(changes.map((one) => [formatCheckId(one), one.kind]))
  const own =
    execution?.ledger.listOpen(execution.from).filter((one) => (one.parent ?? one) === execution) ??
    []
  for (const one of own.flatMap(({ unexcused }) => unexcused)) {
    const ids =
      failed.get(locate(one.oracle.name, one.mismatch.stepIndex))?.map(formatCheckId) ?? []
    if (ids.some((id) => kinds.get(id) === 'regression')) continue
    const reasons = ids.map(
      (id): Excuse => ({ reason: chooseReason(kinds.get(id), expectations.has(id)), evidence: id }),
    )
    const found =
      reasons.find(({ reason }) => reason !== 'recorded' && mayExcuse(reason, one)) ??
      reasons.find(({ reason }) => reason === 'recorded')
    excuseObservation(one, excuse ?? found ?? explainUnchecked(changes))
  }
}

/** A failing check that is neither recorded nor a change was dropped, because the reference varies there. */
function chooseReason(kind: Change['kind'] | undefined, isRecorded: boolean): ExcuseReason {
  if (kind === 'flaky' || kind === 'version' || kind === 'unrecorded') return kind
  return isRecorded || kind === 'changed' ? 'recorded' : 'reference-varies'
}

function explainUnchecked(changes: readonly Change[]): Excuse {
  return changes.some(({ kind }) => kind === 'version')
    ? { reason: 'version', evidence: "it passes with the server's DuckDB version as the reference" }
    : { reason: 'unrecorded', evidence: 'no check of a suite covers it' }
}

/** For executions that no rerun can follow: excuses the failures that are exactly as recorded. */
export function excuseRecorded(expectations: Expectations, context: CheckContext): void {
  for (const run of listOpenRuns(context))
    excuseChecked({ run, changes: compareResults(expectations, run.results) }, expectations)
}

/** The executions of the context's case that have an unexcused mismatch. */
export function listOpenRuns(context: CheckContext): readonly CheckedRun[] {
  const { ledger, from } = context.settings.observer ?? {}
  return (
    ledger
      ?.listOpen(from)
      .flatMap((one) => (one.parent ?? one).trial ?? [])
      .map((trial) => toCheckedRun(trial, context)) ?? []
  )
}
