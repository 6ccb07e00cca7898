import {
  type Assertion,
  addPostgresRule,
  assertOutcomes,
  type compareOutcomes,
  comparisonAt,
  type Determined,
  type Evidence,
  type Ignored,
  isNotSent,
  isTimeout,
  LOCATION,
  type Mismatch,
  type Outcome,
  type OutcomeVerdict,
  type Profile,
  waitsForAnother,
} from '../../src/building-blocks.js'

export type CaseRules = Omit<Parameters<typeof compareOutcomes>[2], 'comparison'>

/** The comparison of one statement of a step. */
export interface ComparedAnswer {
  readonly assertions: readonly Assertion<Mismatch>[]
  readonly ignored: readonly Ignored[]
  /** Why neither this statement nor a later one of the step can be judged. */
  readonly undecided?: string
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
  const answers = Math.max(expected.length, actual.length)
  return Array.from({ length: answers }, (_, answer): ComparedAnswer => {
    const [left, right] = [expected[answer], actual[answer]]
    // A side that could not read a result did not run the remaining statements of the text.
    const last = left && right ? undefined : (left ? actual : expected).at(-1)
    if (isNotSent(last) && last.isUnread)
      return { assertions: [], ignored: [], undecided: last.message }
    const comparison = comparisonAt(evidence, { stepIndex, answer, answers }, rules.profile)
    // A client waits for ReadyForQuery even if the preceding result is complete.
    const due = left ?? (right && isTimeout(right) ? expected.at(-1) : undefined)
    const compared = assertOutcomes(due, right, { ...rules, comparison })
    const assertions = compared.assertions.map((one) => ({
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
    if (isUndetermined(evidence, stepIndex, answer))
      return { assertions, ignored: [ignoreNondeterministic(comparison)], isUndetermined: true }
    const place = { evidence, stepIndex, answer, profile: rules.profile }
    return applyContext(
      { assertions, ignored: listIgnoredParts(comparison, left) },
      compared.verdict,
      place,
    )
  })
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
  if (verdict.kind === 'undecided') return { ...compared, undecided: verdict.because }
  const { assertions } = compared
  const ignored = [
    ...compared.ignored,
    ...(verdict.kind === 'ignored' ? [verdict] : (verdict.ignored ?? [])),
  ]
  const kind = verdict.kind === 'different' && verdict.difference.mismatch
  const holder = kind === 'hang' ? waitsForAnother(evidence, stepIndex, profile) : undefined
  if (holder !== undefined)
    return {
      assertions,
      ignored,
      undecided: `a statement got no response while session ${holder} had an open transaction`,
    }
  if (kind !== 'error-class' || !isAbortedFirst(evidence, stepIndex, answer))
    return { assertions, ignored }
  return {
    assertions: assertions.map((one) => ({ ...one, failures: [] })),
    ignored: [...ignored, { what: 'error class', because: 'the transaction was already aborted' }],
  }
}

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
    return outcome?.kind === 'error' && /transaction is aborted/i.test(outcome.message)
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

function ignoreNondeterministic({ because }: Determined): Ignored {
  return { what: 'the result of a statement', because }
}

function listIgnoredParts(
  comparison: Determined,
  outcome: Outcome | undefined,
): readonly Ignored[] {
  if (outcome?.kind !== 'rows') return []
  const ignored = comparison.ignored ?? []
  const what = IGNORED_PARTS[comparison.rows]
  if (what === undefined) return ignored
  if (comparison.rows === 'bag' && outcome.rows.length < 2) return ignored
  return [{ what, because: comparison.because }, ...ignored]
}

const IGNORED_PARTS: Readonly<Record<Determined['rows'], string | undefined>> = {
  ordered: undefined,
  ties: undefined,
  bag: 'row order',
  count: 'row contents',
  columns: 'the rows and the row count',
  none: 'the whole result',
}
