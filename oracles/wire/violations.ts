import {
  describeOutcome,
  distinctBy,
  type Evidence,
  listViolations,
  type Mismatch,
  type StepRecord,
  splitStatements,
  statementAt,
  statementKind,
  summarizeSides,
} from '../../src/building-blocks.js'

export function listProtocolViolations({ stepIndex, outcomes }: StepRecord): readonly Mismatch[] {
  return distinctBy(outcomes.flatMap(listViolations), ({ what }) => what).map(
    ({ what, hex, facts }) =>
      buildProtocolMismatch({
        code: 'protocol-violation',
        facts: { detail: what, violation: facts, postgresRule: 'message-flow' },
        stepIndex,
        summary: facts?.text ?? what,
        reference: 'a valid protocol message',
        subject: `${what}\nbytes ${hex}`,
      }),
  )
}

/** An error without SQLSTATE is a violation, because clients use it to distinguish errors. */
export function findErrorWithoutSqlstate({
  stepIndex,
  outcomes,
}: StepRecord): Mismatch | undefined {
  const failure = outcomes.find((outcome) => outcome.kind === 'error' && outcome.lacksSqlstate)
  if (!failure) return undefined
  return buildProtocolMismatch({
    code: 'sqlstate-missing',
    facts: { postgresRule: 'sqlstate', ...summarizeSides(undefined, failure) },
    stepIndex,
    summary: 'an error has no SQLSTATE, so clients cannot classify it',
    reference: 'an error with a five-character SQLSTATE',
    subject: describeOutcome(failure),
  })
}

/**
 * Lists the steps whose results an unreadable response may explain: its own, the rest of its session
 * unless that was reopened, and every later step once one of those is not a query.
 */
export function listUnreliableSteps({ plan, subject }: Evidence): ReadonlySet<number> {
  const steps = new Set<number>()
  const brokenSessions = new Set<string>()
  let isStateUnknown = false
  for (const { stepIndex, session, outcomes, isReopened } of subject.records) {
    if (outcomes.some(({ kind }) => kind === 'violation')) brokenSessions.add(session)
    if (!isStateUnknown && !brokenSessions.has(session)) continue
    steps.add(stepIndex)
    isStateUnknown ||= mayWrite(statementAt(plan, stepIndex)?.sql ?? '')
    if (isReopened) brokenSessions.delete(session)
  }
  return steps
}

function mayWrite(sql: string): boolean {
  return splitStatements(sql).some(({ text }) => statementKind(text) !== 'SELECT')
}

function buildProtocolMismatch(what: Omit<Mismatch, 'kind' | 'mismatch' | 'ignored'>): Mismatch {
  return { kind: 'mismatch', mismatch: 'protocol', ...what, ignored: [] }
}
