import { describeOutcome } from '../../judge/describe.js'
import { comparisonAt } from '../../judge/unrepeated.js'
import type { Evidence, StepRecord } from '../../model/history.js'
import { isDiskFull, isTimeout, type Outcome } from '../../model/outcome.js'
import { statementAt } from '../../model/plan.js'
import type { Profile } from '../../model/profile.js'
import type { Mismatch, Verdict } from '../../model/verdict.js'
import {
  buildNamedCheck,
  type CheckFailure,
  type CheckResult,
  type NamedCheck,
} from './check-result.js'
import { checkOutcome } from './outcome-checks.js'

type StepCheck = Omit<CheckResult, 'oracle' | 'stepIndex'>

interface JudgedStep {
  readonly stepIndex: number
  /** The differential verdict for this step alone. */
  readonly verdict: Verdict
}

/** Splits the verdict for one step into independent checks. */
export function checkStep(evidence: Evidence, step: JudgedStep, profile: Profile): StepCheck[] {
  const { stepIndex, verdict } = step
  const reference = evidence.reference.records[stepIndex]
  const subject = evidence.subject.records[stepIndex]
  const statement = statementAt(evidence.plan, stepIndex)
  if (!statement || !reference || !subject || !isUsableReference(reference)) return []
  if (subject.outcomes.some(isWithheld) || followsLostConnection(evidence, subject)) return []
  const section = `step ${stepIndex + 1}`
  const place = (check: NamedCheck): StepCheck => ({ section, ...check })
  const connection = checkConnection(reference, subject).map(place)
  const isAnswered = connection.every(({ failure }) => !failure)
  // A cancel request races with its statement, so only the verdict says whether the result is wrong.
  const isItemized = isAnswered && statement.wire?.cancelAfterMs === undefined
  const status = profile.status === 'untold' ? [] : checkStatus(reference, subject).map(place)
  const details = isItemized ? [...checkOutcomes(evidence, stepIndex, profile), ...status] : []
  const checks = [...connection, ...details].flatMap((check) =>
    clearToleratedFailure(check, verdict),
  )
  const failed = checks.filter(({ failure }) => failure)
  if (failed.length === 0)
    return [
      ...checks,
      place({
        name: 'other',
        failure: verdict.kind === 'mismatch' ? toFailure(verdict) : undefined,
      }),
    ]
  return failed.length === 1 ? checks.map((check) => attachMismatch(check, verdict)) : checks
}

/** The oracle tolerates some differences in context, such as the error class in an aborted transaction. */
function clearToleratedFailure(check: StepCheck, verdict: Verdict): StepCheck {
  const isTolerated = verdict.kind === 'agree' && check.name !== 'tag-count'
  return isTolerated ? { ...check, failure: undefined } : check
}

function attachMismatch(check: StepCheck, verdict: Verdict): StepCheck {
  const { failure } = check
  if (verdict.kind !== 'mismatch' || failure?.kind !== verdict.mismatch) return check
  return (failure.cells?.length ?? 0) > 1
    ? check
    : { ...check, failure: { ...failure, mismatch: verdict } }
}

export function toFailure(mismatch: Mismatch): CheckFailure {
  const { mismatch: kind, summary: title, reference: expected, subject: actual } = mismatch
  return { kind, title, expected, actual, observed: kind, mismatch }
}

export function isUsableReference({ outcomes }: StepRecord): boolean {
  return outcomes.every((outcome) => {
    if (outcome.kind !== 'error') return outcome.kind === 'rows' || outcome.kind === 'done'
    return outcome.errorClass !== 'internal' && !isWithheld(outcome) && !isDiskFull(outcome)
  })
}

function isWithheld(outcome: Outcome): boolean {
  return outcome.kind === 'error' && outcome.errorClass === 'not-sent'
}

/** The statement that lost the connection has the failure. The later ones did not execute. */
function followsLostConnection(
  { subject }: Evidence,
  { outcomes: [first], stepIndex }: StepRecord,
): boolean {
  if (first?.kind !== 'unknown' || first.isSent !== false) return false
  for (let at = stepIndex - 1; at >= 0; at -= 1) {
    const record = subject.records[at]
    if (record && endsSession(record)) return true
  }
  return false
}

export function endsSession({ outcomes, isReopened }: StepRecord): boolean {
  return !isReopened && outcomes.some(({ kind }) => kind === 'unknown' || kind === 'violation')
}

const CONNECTION_CHECKS = [
  [
    'no-crash',
    'crash',
    'Lost connection',
    (one: Outcome) => one.kind === 'unknown' && !isTimeout(one),
  ],
  ['no-hang', 'hang', 'No response', isTimeout],
  ['protocol', 'protocol', 'Protocol violation', (one: Outcome) => one.kind === 'violation'],
] as const

function checkConnection(reference: StepRecord, subject: StepRecord): NamedCheck[] {
  const expected = describeOutcome(reference.outcomes.at(-1))
  return CONNECTION_CHECKS.map(([name, kind, title, isWrong]) => {
    const wrong = subject.outcomes.find(isWrong)
    return buildNamedCheck(name, !wrong, {
      kind,
      title,
      expected,
      actual: describeOutcome(wrong),
      observed: kind,
    })
  })
}

function checkOutcomes(evidence: Evidence, stepIndex: number, profile: Profile): StepCheck[] {
  const expected = evidence.reference.records[stepIndex]?.outcomes ?? []
  const actual = evidence.subject.records[stepIndex]?.outcomes ?? []
  const answers = expected.length
  // Only the first missing result of a batch fails. The statements after it did not execute.
  const executed = actual.length + (actual.at(-1)?.kind === 'error' ? 0 : 1)
  return expected.slice(0, executed).flatMap((outcome, answer) => {
    const section = `step ${stepIndex + 1}${answers > 1 ? `.${answer + 1}` : ''}`
    const comparison = comparisonAt(evidence, { stepIndex, answer, answers }, profile)
    const checks = checkOutcome(outcome, actual[answer], { comparison, profile })
    return checks.map((check) => ({ section, ...check }))
  })
}

const STATUS_NAMES = { I: 'idle', T: 'in a transaction', E: 'in a failed transaction' } as const

function checkStatus(
  { status: expected }: StepRecord,
  { status: actual }: StepRecord,
): NamedCheck[] {
  if (!expected || !actual) return []
  return [
    buildNamedCheck('status', expected === actual, {
      kind: 'status',
      title: 'Wrong transaction status',
      expected: STATUS_NAMES[expected],
      actual: STATUS_NAMES[actual],
    }),
  ]
}
