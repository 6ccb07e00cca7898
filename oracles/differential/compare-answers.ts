import {
  type Assertion,
  addModeRejection,
  addPostgresRule,
  type assertCursorPages,
  assertOutcomes,
  buildGap,
  buildStepGap,
  type compareOutcomes,
  comparisonAt,
  type Determined,
  type Evidence,
  type Failure,
  firstLine,
  type Gap,
  isInternalError,
  isNotSent,
  isTimeout,
  LOCATION,
  type Mismatch,
  type Outcome,
  type OutcomeVerdict,
  type Profile,
  printDelivery,
  statementAt,
  waitsForAnother,
} from '../../src/building-blocks.js'

export type CaseRules = Omit<Parameters<typeof compareOutcomes>[2], 'comparison'> & {
  /** The comparison of each page of a cursor with its earlier pages, by step. */
  readonly ofCursors: ReturnType<typeof assertCursorPages>
}

/** The comparison of one statement of a step. */
export interface ComparedAnswer {
  readonly assertions: readonly Assertion<Mismatch>[]
  readonly ignored: readonly Gap[]
  /** Why neither this statement nor a later one of the step can be judged. */
  readonly undecided?: Gap
  /** The statement succeeds in only some of the reference's runs, so any outcome is correct. */
  readonly isUndetermined?: boolean
}

export function compareAnswers(
  evidence: Evidence,
  stepIndex: number,
  rules: CaseRules,
): ComparedAnswer[] {
  const [expected = [], actual = []] = [evidence.reference, evidence.subject].map(
    ({ records }) => records[stepIndex]?.outcomes,
  )
  const rejection = evidence.subject.records[stepIndex]?.modeRejection
  const answers = Math.max(expected.length, actual.length)
  return Array.from({ length: answers }, (_, answer): ComparedAnswer => {
    const [left, right] = [expected[answer], actual[answer]]
    // A side that could not read a result did not run the remaining statements of the text.
    const last = left && right ? undefined : (left ? actual : expected).at(-1)
    if (isNotSent(last) && last.isUnread)
      return {
        assertions: [],
        ignored: [],
        undecided: buildStepGap('tolerated', stepIndex, last.message),
      }
    const comparison = comparisonAt(evidence, { stepIndex, answer, answers }, rules.profile)
    // A client waits for ReadyForQuery even if the preceding result is complete.
    const due = left ?? (right && isTimeout(right) ? expected.at(-1) : undefined)
    const compared = assertOutcomes(due, right, { ...rules, comparison })
    const ofCursor = (answer === 0 && rules.ofCursors.get(stepIndex)) || []
    const assertions = addModeRejection(compared.assertions, due, { ...rules, rejection })
      .concat(ofCursor)
      .map((one) => ({
        ...one,
        answer: expected.length > 1 ? answer : undefined,
        failures: one.failures.map((difference) => {
          const location = answer > 0 && { [LOCATION]: { ...difference[LOCATION], answer } }
          return addPostgresRule(
            { kind: 'mismatch', ...difference, ...location, stepIndex, ignored: [] },
            evidence,
            rules.profile,
          )
        }),
      }))
    if (isUndetermined(evidence, stepIndex, answer)) {
      const gap = buildStepGap('nondeterministic', stepIndex, comparison.because)
      return { assertions, ignored: [gap], isUndetermined: true }
    }
    const ofMode = rejection ? [buildModeGap(evidence, stepIndex, rejection)] : []
    const place = { evidence, stepIndex, answer, profile: rules.profile }
    return applyContext(
      { assertions, ignored: [...listIgnoredParts(comparison, left), ...ofMode] },
      compared.verdict,
      place,
    )
  })
}

function buildModeGap({ plan }: Evidence, stepIndex: number, { message }: Failure): Gap {
  const planned = statementAt(plan, stepIndex)
  const because = `the server rejects it, so a plainer mode was compared: ${firstLine(message)}`
  return buildGap(
    'unsupported',
    'cell',
    `protocol mode ${planned && printDelivery(planned)}`,
    because,
  )
}

interface AnswerPlace {
  readonly evidence: Evidence
  readonly stepIndex: number
  readonly answer: number
  readonly profile: Profile
}

/** Applies the rules that depend on the other steps of the case. */
function applyContext(
  compared: ComparedAnswer,
  verdict: OutcomeVerdict,
  { evidence, stepIndex, answer, profile }: AnswerPlace,
): ComparedAnswer {
  if (verdict.kind === 'undecided')
    return { ...compared, undecided: buildStepGap(verdict.reason, stepIndex, verdict.because) }
  const { assertions } = compared
  const ignored = [
    ...compared.ignored,
    ...(verdict.kind === 'ignored' ? [verdict.gap] : (verdict.ignored ?? [])),
  ]
  const kind = verdict.kind === 'different' && verdict.difference.mismatch
  const holder = kind === 'hang' ? waitsForAnother(evidence, stepIndex, profile) : undefined
  if (holder !== undefined) {
    const because = `a statement got no response while session ${holder} had an open transaction`
    return { assertions, ignored, undecided: buildStepGap('tolerated', stepIndex, because) }
  }
  if (kind !== 'error-class' || !isAbortedFirst(evidence, stepIndex, answer))
    return { assertions, ignored }
  return {
    assertions: assertions.map((one) => ({ ...one, failures: [] })),
    ignored: [...ignored, ABORTED],
  }
}

const ABORTED = buildGap('tolerated', 'cell', 'error class', 'the transaction was already aborted')

/**
 * In an aborted transaction, DuckDB may report a statement's own error while PostgreSQL reports the
 * aborted transaction. Both are correct.
 */
function isAbortedFirst(
  { reference, subject }: Evidence,
  stepIndex: number,
  answer: number,
): boolean {
  const { session } = reference.records[stepIndex] ?? {}
  const before = reference.records.slice(0, stepIndex).findLast((one) => one.session === session)
  const [left, right] = [reference, subject].map(({ records }) => {
    const outcome = records[stepIndex]?.outcomes[answer]
    return (
      outcome?.kind === 'error' &&
      /transaction is aborted/i.test(outcome.message) &&
      !isInternalError(outcome)
    )
  })
  return answer === 0 && before?.status === 'E' && !left && right === true
}

function isUndetermined({ unrepeated }: Evidence, stepIndex: number, answer: number): boolean {
  return (
    unrepeated?.answers.some(
      (one) => one.stepIndex === stepIndex && one.answer === answer && one.beyond === 'success',
    ) === true
  )
}

function listIgnoredParts(comparison: Determined, outcome: Outcome | undefined): readonly Gap[] {
  const { rows, because } = comparison
  if (outcome?.kind === 'done' && rows === 'columns')
    return [buildGap('nondeterministic', 'cell', 'the number of affected rows', because)]
  if (outcome?.kind !== 'rows') return []
  const ignored = comparison.ignored ?? []
  const what = IGNORED_PARTS[rows]
  if (what === undefined) return ignored
  if (rows === 'bag' && outcome.rows.length < 2) return ignored
  if (rows === 'count' && outcome.rows.length === 0) return ignored
  return [
    buildGap('nondeterministic', rows === 'bag' ? 'cell' : 'statement', what, because),
    ...ignored,
  ]
}

const IGNORED_PARTS: Readonly<Record<Determined['rows'], string | undefined>> = {
  ordered: undefined,
  ties: undefined,
  bag: 'row order',
  count: 'row contents',
  columns: 'the rows and the row count',
  none: 'the whole result',
}
