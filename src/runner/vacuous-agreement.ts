import { describeOutcome } from '../compare/describe.js'
import { hasFaultSteps } from '../core/fault-step.js'
import type { StepRecord } from '../core/history.js'
import { RESULT_TOO_LARGE } from '../core/limits.js'
import type { Outcome } from '../core/outcome.js'
import { isOversized } from '../core/outcome.js'
import type { Statement } from '../core/statement.js'
import type { Trial } from '../execute/both-sides/trial.js'
import type { Sides } from '../execute/both-sides/trial-settings.js'
import { isAbsent } from '../targets/absent.js'

/** Why a trial without a mismatch does not prove that both sides agree. */
export interface VacuousAgreement {
  readonly stepIndex: number
  readonly because: string
}

/**
 * Finds the first step that got no response, or whose reference result contradicts the case's
 * `expect`. Without this check, a case whose tables cannot be created would always pass and test
 * nothing. The errors that an imported file expects are another server's, so they may differ.
 */
export function findVacuousAgreement(
  { evidence }: Trial,
  { profile }: Pick<Sides, 'profile'>,
  isImported = false,
): VacuousAgreement | undefined {
  const { plan, reference, subject, concurrent } = evidence
  // Concurrent clients and faults change which statements succeed.
  if (concurrent || hasFaultSteps(plan)) return undefined
  for (const [stepIndex, step] of plan.steps.entries()) {
    if (step.kind !== 'statement') continue
    const records = { reference: reference.records[stepIndex], subject: subject.records[stepIndex] }
    const because =
      describeMissingResponse(records) ??
      (isAbsent(reference.target) || isImported
        ? undefined
        : describeUnmetExpectation(step.statement, records.reference, profile))
    if (because !== undefined) return { stepIndex, because }
  }
  return undefined
}

/**
 * Finds the first statement that is expected to succeed but fails on both sides. This is a mistake
 * in the case or workload, which then tests less than it claims. Undefined for concurrent clients,
 * whose statements may conflict.
 */
export function findBrokenExpectation({ evidence }: Trial): VacuousAgreement | undefined {
  const { plan, reference, subject, concurrent } = evidence
  if (concurrent) return undefined
  for (const [stepIndex, step] of plan.steps.entries()) {
    if (step.kind !== 'statement' || step.statement.expect !== 'ok') continue
    const [ours, theirs] = [reference, subject].map(({ records }) =>
      records[stepIndex]?.outcomes.at(-1),
    )
    // Everything fails in an aborted transaction, so only the statement that aborted it counts.
    const isRefused = ours?.kind === 'error' && ours.errorClass !== 'transaction'
    if (!isRefused || theirs?.kind !== 'error') continue
    return {
      stepIndex,
      because: `expected no error, but both sides returned ${describeOutcome(ours)}`,
    }
  }
  return undefined
}

/** Finds the first statement whose correct result is too large to compare. */
export function findOversizedResult({ evidence }: Trial): VacuousAgreement | undefined {
  const stepIndex = evidence.reference.records.find(({ outcomes }) =>
    outcomes.some(isOversized),
  )?.stepIndex
  return stepIndex === undefined
    ? undefined
    : { stepIndex, because: `the statement ${RESULT_TOO_LARGE}; add a LIMIT or aggregate the rows` }
}

function describeMissingResponse(
  records: Readonly<Record<'reference' | 'subject', StepRecord | undefined>>,
) {
  for (const side of ['reference', 'subject'] as const) {
    const unknown = records[side]?.outcomes.find(({ kind }) => kind === 'unknown')
    if (unknown) return `the ${side} did not respond: ${describeOutcome(unknown)}`
  }
  return undefined
}

function describeUnmetExpectation(
  { expect }: Statement,
  record: StepRecord | undefined,
  { statusAfterError }: Sides['profile'],
): string | undefined {
  if (expect === undefined) return undefined
  const last = record?.outcomes.at(-1)
  if (isAsExpected(expect, last)) return undefined
  // The reference emulates this subject's error handling, so its transaction may be aborted where
  // standalone DuckDB's would not be.
  const isFailedBefore = last?.kind === 'error' && last.errorClass === 'transaction'
  if (isFailedBefore && statusAfterError === 'postgres') return undefined
  const wanted = expect === 'ok' ? 'no error' : `an error of class ${expect}`
  return `expected ${wanted}, but the reference returned ${describeOutcome(last)}`
}

function isAsExpected(expect: string, outcome: Outcome | undefined): boolean {
  if (expect === 'ok') return outcome?.kind !== 'error'
  return outcome?.kind === 'error' && outcome.errorClass === expect
}
