import { locateDamage } from '../../../compare/damage.js'
import { type Excuse, type ExcuseReason, mayExcuse, type Prediction } from '../../../core/excuse.js'
import { endsSession } from '../../../core/history.js'
import { isDataMismatch } from '../../../core/severity.js'
import { STATE_ORACLE } from '../../../core/verdict.js'
import { listPlacedMismatches, type Observation } from '../../../execute/both-sides/ledger.js'
import { excuseObservation } from '../../../triage/excuse/excuses.js'
import { renameFailures } from './broken-responses.js'
import { type CheckResult, formatCheckId, hasWrongData } from './check-result.js'
import type { Change } from './compare.js'
import { compareResults } from './compare.js'

import type { Expectation, Expectations, Recording } from './expectation.js'
import { type CheckContext, type CheckedRun, toCheckedRun } from './run-checks.js'
import { markUnrecorded } from './unrecorded.js'

export interface ComparedRun {
  readonly run: CheckedRun
  readonly changes: readonly Change[]
  /** The ids of the failing checks for which a further run of the reference agrees with the server. */
  readonly shared?: ReadonlySet<string>
}

/**
 * Excuses the mismatches of one execution that are no regression, each by the checks of its oracle and step.
 * `excuse` replaces the reason that those checks give.
 */
export function excuseChecked(
  compared: ComparedRun,
  recorded: Expectations,
  excuse?: Excuse,
): void {
  const { run, changes } = compared
  const expectations = renameFailures(recorded, run.results)
  const { execution, evidence } = run.trial
  const locate = (oracle: string, stepIndex?: number): string =>
    evidence.concurrent ? oracle : `${oracle} ${stepIndex}`
  const failed = Map.groupBy(
    [...run.results.values()].filter(({ failure }) => failure),
    (one) => locate(one.oracle, one.stepIndex),
  )
  const byId = new Map(changes.map((one) => [formatCheckId(one), one]))
  const own =
    execution?.ledger.listOpen(execution.from).filter((one) => (one.parent ?? one) === execution) ??
    []
  for (const one of own.flatMap(({ unexcused }) => unexcused)) {
    const checks = failed.get(locate(one.oracle.name, one.mismatch.stepIndex)) ?? []
    const ids = checks.map(formatCheckId)
    if (ids.some((id) => byId.get(id)?.kind === 'regression')) continue
    const reasons = ids.flatMap((id): readonly Excuse[] => {
      const { kind, evidence, damage } = byId.get(id) ?? {}
      const reason = compared.shared?.has(id)
        ? 'reference-varies'
        : chooseReason(kind, expectations.get(id))
      if (!reason) return []
      const named = { reason, evidence: evidence ? `${id}: ${evidence}` : id }
      if (reason !== 'flaky' || !isDataMismatch(one.kind)) return [named]
      const isData = hasWrongData(run.results.get(id)?.failure)
      return damage && isData ? [{ ...named, predicts: predictDamage(checks, byId) }] : []
    })
    const found =
      excuse ??
      reasons.find(({ reason }) => reason !== 'recorded' && mayExcuse(reason, one)) ??
      reasons.find(({ reason }) => reason === 'recorded') ??
      explainUnchecked(one, compared, expectations)
    if (found) excuseObservation(one, found)
  }
}

/** One state can have the damage of several flaky bugs, beside objects that are wrong as recorded. */
function predictDamage(
  checks: readonly CheckResult[],
  changes: ReadonlyMap<string, Change>,
): Prediction {
  const all = checks
    .filter(({ failure }) => hasWrongData(failure))
    .map((one) => changes.get(formatCheckId(one))?.damage ?? locateDamage(one.failure?.all ?? []))
  const join = <T>(lists: readonly (readonly T[] | undefined)[]): T[] | undefined =>
    lists.includes(undefined) ? undefined : [...new Set(lists.flatMap((one) => one ?? []))]
  return {
    kind: 'damage',
    steps: join(all.map(({ steps }) => steps)),
    objects: join(all.map(({ objects }) => objects)),
  }
}

function chooseReason(
  kind: Change['kind'] | undefined,
  recorded: Expectation | undefined,
): ExcuseReason | undefined {
  if (kind === 'flaky' || kind === 'exposed' || kind === 'version' || kind === 'unrecorded')
    return kind
  const isRecorded = recorded?.status === 'fail' || recorded?.status === 'unstable'
  return isRecorded || kind === 'changed' ? 'recorded' : undefined
}

/** A recording has this check if it could read the final state. */
const STATE_WAS_READ = 'state no-extra-objects'

/** Without a check, a fatal mismatch or wrong data needs a reason why the suite cannot have one. */
function explainUnchecked(
  one: Observation,
  { run: { trial, results }, changes }: ComparedRun,
  expectations: Expectations,
): Excuse | undefined {
  const { stepIndex } = one.mismatch
  const isJudged = trial.verdicts.some(({ oracle }) => oracle.name === one.oracle.name)
  const isGone = !listPlacedMismatches(trial).some(
    ({ oracle, mismatch }) => oracle.name === one.oracle.name && mismatch.stepIndex === stepIndex,
  )
  if (isJudged && isGone && changes.some(({ kind }) => kind === 'version'))
    return {
      reason: 'version',
      evidence: "it passes with the server's DuckDB version as the reference",
    }
  const explain = (evidence: string): Excuse => ({ reason: 'unrecorded', evidence })
  if (!one.isFatal && !isDataMismatch(one.kind)) return explain('no check of a suite covers it')
  const { records } = trial.evidence.subject
  const { outcomes, lostOutcomes } = records[stepIndex ?? -1] ?? {}
  const [first] = lostOutcomes ?? outcomes ?? []
  const isUnsent = first?.kind === 'unknown' && first.isSent === false
  if (isUnsent && records.slice(0, stepIndex).some(endsSession))
    return explain('the check of the step that lost the connection covers it')
  const { status = 'optional' } = expectations.get(STATE_WAS_READ) ?? {}
  if (one.oracle.name === STATE_ORACLE && !results.has(STATE_WAS_READ) && status === 'optional')
    return explain('the recording could not always read the final state either')
  return undefined
}

/**
 * For executions that no rerun can follow: excuses the failures that are exactly as recorded, and the unrecorded
 * ones. Such a case has no verdict, so the job cannot pass.
 */
export function excuseRecorded(recording: Recording, context: CheckContext): void {
  const { expectations } = recording
  for (const run of listOpenRuns(context)) {
    const changes = markUnrecorded(
      compareResults(expectations, run.results),
      recording,
      run.results,
    )
    excuseChecked({ run, changes }, expectations)
  }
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
