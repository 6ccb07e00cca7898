import {
  type Assertion,
  addPostgresRule,
  agree,
  buildStepGap,
  buildUndecidedStep,
  compareOutcomes,
  type Determined,
  describeOutcome,
  type Evidence,
  findUnreportedBegin,
  type Gap,
  hasOneSidedEffect,
  isFatalMismatch,
  isInternalError,
  isSkippedSetting,
  isSuccess,
  listGaps,
  listPrimaryFailures,
  listToleratedViolations,
  type Mismatch,
  mismatchesIn,
  type Profile,
  questionIn,
  type StepRecord,
  statementAt,
  type Verdict,
  verdictOf,
  waitsForAnother,
} from '../../src/building-blocks.js'
import { findCancelRace, findTruncationByCancel } from './cancel-races.js'
import { type CaseRules, type ComparedAnswer, compareAnswers } from './compare-answers.js'

const AS_BAG: Determined = { rows: 'bag', because: 'no total order is known' }

export interface ComparedStep {
  /** The verdict for this step alone, with all of its independent mismatches. */
  readonly verdict: Verdict
  readonly answers: readonly ComparedAnswer[]
  /** Any result is accepted, because another oracle checks it or the reference is nondeterministic. */
  readonly isExempt?: boolean
  /** The subject's crash, hang or internal error, which no rule for this step excuses. */
  readonly fatal?: Mismatch
  /** The violations that a lenient driver reads past. They are not in `verdict`, because they mask nothing and nothing masks them. */
  readonly tolerated?: readonly Mismatch[]
  /** Undefined if the transaction status is not compared. */
  readonly status?: Assertion<Mismatch>
}

export function compareStep(evidence: Evidence, stepIndex: number, rules: CaseRules): ComparedStep {
  const { profile } = rules
  const [reference, subject] = [
    evidence.reference.records[stepIndex],
    evidence.subject.records[stepIndex],
  ]
  if (!reference || !subject) {
    const because = 'the history ends before this step'
    return { verdict: buildUndecidedStep(buildStepGap('masked', stepIndex, because)), answers: [] }
  }
  if (isSkippedSetting(evidence, stepIndex)) {
    const gap = buildStepGap('not-sent', stepIndex, 'the server did not apply the setting')
    return { verdict: agree([gap]), answers: [] }
  }
  const parts = {
    answers: compareAnswers(evidence, stepIndex, rules),
    status: assertStatus(evidence, stepIndex, profile),
    tolerated: listToleratedViolations(evidence, stepIndex).map((one) =>
      addPostgresRule(one, evidence, profile),
    ),
  }
  const asked = ignoreOracleQuery(evidence, stepIndex)
  const broken =
    findLossAfterError(reference, subject, rules) ?? findMissingResults(reference, subject)
  const ofWhole =
    (asked && agree([asked])) ??
    findTruncationByCancel(evidence, stepIndex) ??
    findCancelRace(evidence, stepIndex) ??
    (broken && addPostgresRule({ ...broken, stepIndex, ignored: [] }, evidence, profile))
  const verdict = ofWhole ?? combineAnswers(parts, evidence, stepIndex)
  const isUndetermined = verdict.kind === 'agree' && parts.answers.some((one) => one.isUndetermined)
  const step = { ...parts, verdict, isExempt: asked !== undefined || isUndetermined }
  const found = mismatchesIn(verdict)
  const fatal =
    found.find(isFatalMismatch) ?? findFatal(parts.answers, { evidence, stepIndex, profile })
  if (!fatal || found.includes(fatal)) return { ...step, fatal }
  return { ...step, fatal, verdict: verdictOf([...found, fatal], listGaps(verdict)) }
}

function findFatal(
  answers: readonly ComparedAnswer[],
  { evidence, stepIndex, profile }: { evidence: Evidence; stepIndex: number; profile: Profile },
): Mismatch | undefined {
  const last = evidence.subject.records[stepIndex]?.outcomes.at(-1)
  if (last?.kind !== 'unknown' && !isInternalError(last)) return undefined
  const fatal = answers
    .flatMap(({ assertions }) => listPrimaryFailures(assertions))
    .find(isFatalMismatch)
  return fatal?.mismatch === 'hang' && waitsForAnother(evidence, stepIndex, profile)
    ? undefined
    : fatal
}

/** Collects the mismatches up to the first statement that ended differently on the two sides. */
function combineAnswers(
  { answers, status }: Omit<ComparedStep, 'verdict'>,
  evidence: Evidence,
  stepIndex: number,
): Verdict {
  const ignored: Gap[] = []
  const mismatches: Mismatch[] = []
  for (const [at, { undecided, ...answer }] of answers.entries()) {
    ignored.push(...answer.ignored.map((gap) => ({ ...gap, stepIndex })))
    if (undecided !== undefined && mismatches.length === 0)
      return buildUndecidedStep(undecided, ignored)
    if (undecided) ignored.push(undecided)
    if (undecided !== undefined || answer.isUndetermined) return verdictOf(mismatches, ignored)
    const found = listPrimaryFailures(answer.assertions)
    mismatches.push(...found)
    const pair = [evidence.reference, evidence.subject].map(
      ({ records }) => records[stepIndex]?.outcomes[at],
    )
    const isSameEnd = pair.every(isSuccess) || pair.every((one) => one?.kind === 'error')
    if (found.length > 0 && !isSameEnd) return verdictOf(mismatches, ignored)
  }
  const isAborted = [evidence.reference, evidence.subject].some(
    ({ records }) => records[stepIndex]?.status === 'E',
  )
  if (mismatches.length === 0 && isAborted && hasOneSidedEffect(evidence, stepIndex)) {
    const because = 'a statement was sent to only one side, where it aborted the transaction'
    return buildUndecidedStep(buildStepGap('not-sent', stepIndex, because), ignored)
  }
  return verdictOf([...mismatches, ...listPrimaryFailures(status ? [status] : [])], ignored)
}

/** An endpoint that sends an error and then closes the connection has lost the session, which is a crash. */
function findLossAfterError(
  reference: StepRecord,
  { outcomes }: StepRecord,
  rules: CaseRules,
): Omit<Mismatch, 'stepIndex' | 'ignored'> | undefined {
  const [before, last] = outcomes.slice(-2)
  if (before?.kind !== 'error' || last?.kind !== 'unknown' || last.reason !== 'connection-lost')
    return undefined
  const compared = compareOutcomes(reference.outcomes.at(-1), last, {
    ...rules,
    comparison: AS_BAG,
  })
  return compared.kind === 'different' ? { kind: 'mismatch', ...compared.difference } : undefined
}

/**
 * Detects a server that returns too few results for a multi-statement query. The results then
 * cannot be matched to their statements.
 */
function findMissingResults({ outcomes: right }: StepRecord, subject: StepRecord) {
  const { outcomes } = subject
  const isDone = outcomes.every(isSuccess) && right.every(isSuccess)
  if (!isDone || outcomes.length === 0 || outcomes.length >= right.length) return undefined
  return {
    kind: 'mismatch',
    mismatch: 'outcome',
    code: 'missing-results',
    summary: `of ${right.length} statements in one text only ${outcomes.length} ${outcomes.length === 1 ? 'is' : 'are'} answered`,
    reference: right.map(describeOutcome).join('; '),
    subject: outcomes.map(describeOutcome).join('; '),
  } as const
}

/** Leaves another oracle's check query to that oracle, so that the same difference is not reported twice. */
function ignoreOracleQuery({ plan }: Evidence, stepIndex: number): Gap | undefined {
  const question = questionIn(statementAt(plan, stepIndex)?.sql ?? '')
  if (!question) return undefined
  const because = `the oracle ${question.oracle} checks it`
  const what = `the result of the oracle query ${question.rule}`
  return { ...buildStepGap('tolerated', stepIndex, because), what }
}

const STATUS = { I: 'idle', T: 'open', E: 'failed' } as const
/** Expectation files store hashes of these texts. */
const OBSERVED_STATUS = { I: 'idle', T: 'in a transaction', E: 'in a failed transaction' } as const

function assertStatus(
  evidence: Evidence,
  stepIndex: number,
  profile: Profile,
): Assertion<Mismatch> | undefined {
  const [left, right] = [evidence.reference, evidence.subject].map(
    ({ records }) => records[stepIndex]?.status,
  )
  if (!left || !right || profile.status === 'untold') return undefined
  if (left === right) return { name: 'status', failures: [] }
  const mismatch: Mismatch = {
    kind: 'mismatch',
    mismatch: 'status',
    code: 'wrong-status',
    facts: { expected: STATUS[left], actual: STATUS[right] },
    stepIndex,
    summary: `the transaction is ${STATUS[right]}, where it should be ${STATUS[left]}`,
    reference: `${left} (${STATUS[left]})`,
    subject: `${right} (${STATUS[right]})`,
    ignored: [],
  }
  return {
    name: 'status',
    failures: [addPostgresRule(mismatch, evidence, profile)],
    observed: OBSERVED_STATUS[right],
    isSecondary: (findUnreportedBegin(evidence, stepIndex) ?? stepIndex) < stepIndex,
  }
}
