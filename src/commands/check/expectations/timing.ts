import { findFaultClient, hasFaultSteps } from '../../../core/fault-step.js'
import type { Plan } from '../../../core/plan.js'
import { ALL_SUCCEED, type Mismatch, type MismatchKind } from '../../../core/verdict.js'
import { type CheckResult, isFatal } from './check-result.js'

/** The index of the first step that depends on timing: 0 with concurrent clients, and Infinity if there is none. */
function findFirstTimedStep({ clients, steps }: Plan): number {
  if (clients) return 0
  const at = steps.findIndex((step) =>
    step.kind === 'statement'
      ? step.statement.wire?.cancelAfterMs !== undefined
      : step.kind === 'cancel',
  )
  return at < 0 ? Infinity : at
}

/** Whether a case is recorded more often because it depends on timing. Faults of nodes take too long for that. */
export function isTimed(plan: Plan): boolean {
  const client = findFaultClient(plan)
  const { schedule } = (client?.args ?? {}) as { readonly schedule?: string }
  const hasFaults = hasFaultSteps(plan) || (client !== undefined && schedule !== 'cut-connections')
  return findFirstTimedStep(plan) < Infinity && !hasFaults
}

const FAULT_KINDS: readonly MismatchKind[] = ['error-class', 'status', 'protocol']
/** A batch with too few responses breaks the protocol, although its mismatch is about the outcome. */
const ERROR_CODES: readonly Mismatch['code'][] = [
  'unexpected-error',
  'race-without-winner',
  'missing-results',
]

interface TimedCase {
  readonly plan: Plan
  /** For a case that depends on timing: how often it was recorded. */
  readonly timedRuns?: number
}

/** Whether a failure is an error or a protocol fault that timing may cause, so that only its frequency is evidence. */
export function isTimingFault(
  { failure, stepIndex = Infinity }: CheckResult,
  { plan, timedRuns }: TimedCase,
): boolean {
  if (!failure || timedRuns === undefined || isFatal(failure)) return false
  const isFault = failure.all.every((one) => FAULT_KINDS.includes(one.mismatch) || isNewError(one))
  return isFault && stepIndex >= findFirstTimedStep(plan)
}

/** Whether a statement failed that should have succeeded. A missing error is a wrong result. */
function isNewError({ mismatch, code, reference }: Mismatch): boolean {
  if (mismatch !== 'outcome') return false
  if (code === 'pooled-statements-race') return reference === ALL_SUCCEED
  return ERROR_CODES.includes(code)
}
