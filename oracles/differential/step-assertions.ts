import {
  type Assertion,
  describeOutcome,
  type Evidence,
  endsSession,
  findDroppedCommit,
  isFatalMismatch,
  isInternalError,
  isNotSent,
  isSuccess,
  isTagOfOtherCommand,
  isTimeout,
  isUsableReference,
  type Mismatch,
  mismatchesIn,
  type Outcome,
  type StepRecord,
  statementAt,
  statementKind,
  summarizeSides,
} from '../../src/building-blocks.js'
import type { ComparedStep } from './compare-step.js'

/** Lists the assertions of a compared step. One of them fails for its crash, hang or internal error. */
export function listStepAssertions(
  evidence: Evidence,
  stepIndex: number,
  step: ComparedStep,
): Assertion<Mismatch>[] {
  const subject = evidence.subject.records[stepIndex]
  if (!subject || followsLostConnection(evidence, subject)) return []
  const all = assertStep(evidence, stepIndex, step)
  const { fatal } = step
  const isOfSubject = subject.outcomes.some((one) => one.kind === 'unknown' || isInternalError(one))
  if (!fatal || !isOfSubject || all.some(({ failures }) => failures.some(isFatalMismatch)))
    return all
  return [...all, { name: 'other:fatal', failures: [fatal], stepIndex }]
}

/** A statement that was not sent has no assertions. */
function assertStep(
  evidence: Evidence,
  stepIndex: number,
  step: ComparedStep,
): Assertion<Mismatch>[] {
  const [reference, subject] = [
    evidence.reference.records[stepIndex],
    evidence.subject.records[stepIndex],
  ]
  const statement = statementAt(evidence.plan, stepIndex)
  if (!statement || !reference || !subject || !isUsableReference(reference)) return []
  if (subject.outcomes.some(isNotSent)) return []
  const mismatches = mismatchesIn(step.verdict)
  const connection = assertConnection(reference, subject, mismatches)
  // A response with a status was read to its end, even if a part of it was invalid.
  const isAnswered = connection.every(
    ({ name, failures }) => failures.length === 0 || (name === 'protocol' && subject.status),
  )
  const all = addTolerated(connection, step)
  // A cancel request races with its statement, so only the verdict says whether the result is wrong.
  if (isAnswered && statement.wire?.cancelAfterMs === undefined) {
    // Only the first missing result of a batch fails. The statements after it did not execute.
    const executed = subject.outcomes.length + (subject.outcomes.at(-1)?.kind === 'error' ? 0 : 1)
    const answers = step.answers.slice(0, Math.min(executed, reference.outcomes.length))
    all.push(
      ...answers
        .flatMap(({ assertions }) => assertions)
        .filter(({ failures }) => failures[0]?.code !== 'protocol-violation'),
      ...(step.status ? [step.status] : []),
      ...assertOwnTag(statementKind(statement.sql), subject),
    )
  }
  if (statementKind(statement.sql) === 'COMMIT' || subject.lostOutcomes) {
    all.push(...assertCommitResponse(evidence, reference, subject))
    // A cluster may not know the outcome of a commit, but not in every run.
    const failures = subject.isAlwaysUnknown ? mismatches : []
    if (evidence.subject.target.topology) all.push({ name: 'other:commit-outcome', failures })
  }
  const covered = new Set(all.flatMap(({ failures }) => failures.map(({ code }) => code)))
  const others = mismatches
    .filter(({ code }) => !covered.has(code))
    .map((one) => ({ name: `other:${one.code}`, failures: [one] }))
  return [...all, ...others].map((one) => ({
    ...one,
    stepIndex,
    ...(step.isExempt && { failures: [] }),
  }))
}

/** A second violation has a check of its own, so that a recorded one does not hide it. */
function addTolerated(
  connection: readonly Assertion<Mismatch>[],
  { tolerated: [first, ...others] = [] }: ComparedStep,
): Assertion<Mismatch>[] {
  return connection.flatMap((one): Assertion<Mismatch>[] => {
    if (one.name !== 'protocol' || one.failures.length > 0 || !first) return [one]
    const more = others.map((other, at) => ({
      name: `other:protocol-${at + 2}`,
      failures: [other],
    }))
    return [{ ...one, failures: [first] }, ...more]
  })
}

/** No tag is the only right one for such a statement, so a search reports none. A suite still notices a change for the worse. */
function assertOwnTag(kind: string, { outcomes, stepIndex }: StepRecord): Assertion<Mismatch>[] {
  const outcome = outcomes[0]
  const actual = isSuccess(outcome) ? outcome.tag : undefined
  if (actual === undefined || !isTagOfOtherCommand(kind, actual)) return []
  const failure: Mismatch = {
    kind: 'mismatch',
    mismatch: 'tag',
    code: 'wrong-tag',
    stepIndex,
    ignored: [],
    facts: { expected: kind, actual },
    reference: kind,
    subject: actual,
    summary: `the command tag ${kind} became ${actual}`,
  }
  return [{ name: 'other:tag', failures: [failure], observed: actual }]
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

/** The other assertions see the result that a lost COMMIT turned out to have. The loss can still be a regression. */
function assertCommitResponse(
  evidence: Evidence,
  reference: StepRecord,
  subject: StepRecord,
): Assertion<Mismatch>[] {
  const dropped = findDroppedCommit(evidence, subject.stepIndex)?.records.at(-1)
  const failures = dropped
    ? assertConnection(reference, dropped, []).flatMap((one) => one.failures)
    : []
  const isSent = !dropped?.outcomes.some((one) => one.kind === 'unknown' && one.isSent === false)
  return [
    { name: 'commit-response', failures: isSent ? failures : [] },
    { name: 'commit-sent', failures: isSent ? [] : failures },
  ]
}

const CONNECTION_ASSERTIONS = [
  [
    'no-crash',
    'crash',
    'connection-closed',
    (one: Outcome) => one.kind === 'unknown' && !isTimeout(one),
  ],
  ['no-hang', 'hang', 'no-response', isTimeout],
  ['protocol', 'protocol', 'protocol-violation', (one: Outcome) => one.kind === 'violation'],
] as const

/** These fail even if the verdict is inconclusive, for example for a statement that may be waiting for a lock. */
function assertConnection(
  reference: StepRecord,
  { outcomes, stepIndex }: StepRecord,
  mismatches: readonly Mismatch[],
): Assertion<Mismatch>[] {
  return CONNECTION_ASSERTIONS.map(([name, mismatch, code, isWrong]) => {
    const wrong = outcomes.find(isWrong)
    if (!wrong) return { name, failures: [] }
    const subject = describeOutcome(wrong)
    const failure: Mismatch = mismatches.findLast((one) => one.mismatch === mismatch) ?? {
      kind: 'mismatch',
      mismatch,
      code,
      facts: {
        ...summarizeSides(reference.outcomes.at(-1), wrong),
        ...(wrong.kind === 'violation' && { detail: wrong.what }),
      },
      stepIndex,
      summary: subject,
      reference: describeOutcome(reference.outcomes.at(-1)),
      subject,
      ignored: [],
    }
    return { name, failures: [failure] }
  })
}
