import {
  buildStepGap,
  buildUndecidedStep,
  describeOutcome,
  type Evidence,
  hasOneRow,
  isSuccess,
  type StepRecord,
  statementAt,
  summarizeSides,
  type Verdict,
} from '../../src/building-blocks.js'

/**
 * A canceled query must end with an error. If it ends normally without its row, the client takes
 * the result as complete.
 */
export function findTruncationByCancel(
  { plan, ...sides }: Evidence,
  stepIndex: number,
): Verdict | undefined {
  const sent = statementAt(plan, stepIndex)
  if (sent?.wire?.cancelAfterMs === undefined) return undefined
  const [reference, subject] = [
    sides.reference.records[stepIndex],
    sides.subject.records[stepIndex],
  ]
  const [answer, ...others] = subject?.outcomes ?? []
  const isEmpty = answer?.kind === 'rows' && answer.rows.length === 0 && others.length === 0
  const isCut = reference && isInterrupted(reference) && isEmpty && hasOneRow(sent.sql)
  if (!isCut) return undefined
  return {
    kind: 'mismatch',
    mismatch: 'outcome',
    stepIndex,
    code: 'truncated-by-cancel',
    facts: summarizeSides(reference.outcomes.at(-1), answer),
    summary: 'a cancelled query ends as if it were complete, but its result is truncated',
    reference: describeOutcome(reference.outcomes.at(-1)),
    subject: describeOutcome(answer),
    ignored: [],
  }
}

/** How long a cancel request may take to arrive on a busy machine. */
const CANCEL_ARRIVES_MS = 250

/**
 * A statement may finish before its cancel request arrives. Both outcomes are correct, but later
 * steps may then differ.
 */
export function findCancelRace(
  { plan, ...sides }: Evidence,
  stepIndex: number,
): Verdict | undefined {
  const afterMs = statementAt(plan, stepIndex)?.wire?.cancelAfterMs
  const records = [sides.reference.records[stepIndex], sides.subject.records[stepIndex]]
  const ended = records.find((record) => record?.outcomes.every(isSuccess))
  const isCut = records.some((record) => record && isInterrupted(record))
  if (afterMs === undefined || !isCut || !ended) return undefined
  const nsMax = BigInt(afterMs + CANCEL_ARRIVES_MS) * 1_000_000n
  if (ended.completedNs - ended.invokedNs > nsMax) return undefined
  const because = 'one side finished before its cancel request arrived'
  return buildUndecidedStep(buildStepGap('nondeterministic', stepIndex, because))
}

function isInterrupted({ outcomes }: StepRecord): boolean {
  const last = outcomes.at(-1)
  return last?.kind === 'error' && last.errorClass === 'interrupt'
}
