import { findFaultClient, hasFaultSteps } from '../../../core/fault-step.js'
import type { Plan } from '../../../core/plan.js'
import { ALL_SUCCEED, type Mismatch, type MismatchKind } from '../../../core/verdict.js'
import { type CheckResult, isFatal } from './check-result.js'
import type { ExpectedCase } from './expected-case.js'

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

/** A cancel request interrupts a statement, and aborts its transaction. */
const CANCEL_ERRORS: readonly string[] = ['interrupt', 'transaction', 'not-sent']
/** Concurrent clients also compete for keys and names. */
const RACE_ERRORS = [...CANCEL_ERRORS, 'constraint', 'catalog', 'binder', 'dependency']

/** Whether timing cannot cause the error of a failure, and the recording had none of its class. */
export function isUnforeseenError(
  result: CheckResult,
  { plan, expectations, instability }: ExpectedCase,
): boolean {
  const { errorClass } = result.failure ?? {}
  if (!errorClass || (plan.clients ? RACE_ERRORS : CANCEL_ERRORS).includes(errorClass)) return false
  const isRecorded = [...expectations.values()].some(({ symptoms }) =>
    symptoms?.some((one) => one.includes(`/error-${errorClass}-`)),
  )
  return !isRecorded && !instability.includes(result)
}

/** Whether a failure is an error or a protocol fault that timing may cause, so that only its frequency is evidence. */
export function isTimingFault(result: CheckResult, expected: ExpectedCase): boolean {
  const { failure, stepIndex = Infinity } = result
  if (!failure || expected.timedRuns === undefined || isFatal(failure)) return false
  const isFault = failure.all.every((one) => FAULT_KINDS.includes(one.mismatch) || isNewError(one))
  const isAffected = stepIndex >= findFirstTimedStep(expected.plan)
  return isFault && isAffected && !isUnforeseenError(result, expected)
}

/** Whether a statement failed that should have succeeded. A missing error is a wrong result. */
function isNewError({ mismatch, code, reference }: Mismatch): boolean {
  if (mismatch !== 'outcome') return false
  if (code === 'pooled-statements-race') return reference === ALL_SUCCEED
  return ERROR_CODES.includes(code)
}
