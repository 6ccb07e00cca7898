import {
  addPostgresRule,
  agree,
  compareOutcomes,
  comparisonAt,
  type Determined,
  defineOracle,
  describeOutcome,
  distinctIgnored,
  type Evidence,
  findCatalogRejection,
  hasOneRow,
  type Ignored,
  type Inconclusive,
  isTimeout,
  type Mismatch,
  type MismatchKind,
  type Outcome,
  oneSqlstate,
  type Profile,
  questionIn,
  type StepRecord,
  sendsPrecisions,
  statementAt,
  type Verdict,
  verdictOf,
  waitsForAnother,
} from '../../src/building-blocks.js'
import { AffectedObjects } from './affected-objects.js'

const AS_BAG: Determined = { rows: 'bag', because: 'no total order is known' }

export const differential = defineOracle({
  name: 'differential',
  summary:
    'The reference and the subject return the same columns, types, rows, counts, error class and transaction status for every statement.',
  judge: (evidence, profile) => judgeSteps(evidence, profile),
  judgeEachStep: (evidence, profile) => {
    const rules = { profile, hasPrecisions: sendsPrecisions(evidence.subject, profile) }
    return evidence.plan.steps.map((_, stepIndex) => judgeStepOnce(evidence, stepIndex, rules))
  },
})

/**
 * Ignores a step that may differ only because of an earlier one. A step that cannot be judged makes
 * the verdict inconclusive.
 */
function judgeSteps(evidence: Evidence, profile: Profile): Verdict {
  const ignored: Ignored[] = []
  const mismatches: Mismatch[] = []
  const affected = new AffectedObjects(evidence.plan, profile)
  let undecided: Inconclusive | undefined
  const rules = { profile, hasPrecisions: sendsPrecisions(evidence.subject, profile) }
  for (const stepIndex of evidence.plan.steps.keys()) {
    // The run reports such a query as not executed. `judgeEachStep` keeps it, so `check` sees a regression.
    if (findCatalogRejection(evidence, stepIndex)) continue
    const verdict = judgeStepOnce(evidence, stepIndex, rules)
    const cause = affected.causeOf(stepIndex)
    ignored.push(...verdict.ignored)
    if (verdict.kind !== 'agree') {
      if (cause !== undefined) ignored.push(ignoreFollowOnDifference(stepIndex, cause))
      else if (verdict.kind === 'mismatch') mismatches.push(verdict)
      else undecided ??= verdict
    }
    // Whatever a statement writes from affected objects is affected too, even if its own result matches.
    if (cause !== undefined || hasEffects(verdict, evidence.subject.records[stepIndex]))
      affected.add(evidence, stepIndex, cause ?? stepIndex)
    if (affected.isEverything) break
  }
  const sharedSqlstate = oneSqlstate(evidence)
  if (sharedSqlstate) mismatches.push(addPostgresRule(sharedSqlstate, evidence, profile))
  const told = distinctIgnored(ignored)
  return mismatches.length === 0 && undecided
    ? { ...undecided, ignored: told }
    : verdictOf(mismatches, told)
}

/** Mismatch kinds in which both sides had the same effect and only describe it differently. */
const WORDING: ReadonlySet<MismatchKind> = new Set(['column-names', 'type', 'order', 'tag'])

function hasEffects(verdict: Verdict, answer: StepRecord | undefined): boolean {
  if (verdict.kind !== 'mismatch') return verdict.kind !== 'agree'
  // The response was read successfully, for example in the wrong format, so the effect is the same.
  if (verdict.mismatch === 'protocol' && answer && hasSucceeded(answer)) return false
  return !WORDING.has(verdict.mismatch)
}

function ignoreFollowOnDifference(stepIndex: number, cause: number): Ignored {
  const because = `it may follow from the difference at step ${cause + 1}`
  return { what: `the difference at step ${stepIndex + 1}`, because }
}

type CaseRules = Omit<Parameters<typeof compareOutcomes>[2], 'comparison'>

interface JudgedStep {
  readonly by: readonly unknown[]
  readonly verdict: Verdict
}

// A cache: a case is judged once per difference, and only one result changes each time.
const JUDGED = new WeakMap<StepRecord, JudgedStep>()

function judgeStepOnce(evidence: Evidence, stepIndex: number, rules: CaseRules): Verdict {
  const { plan, reference, subject, unrepeated } = evidence
  const record = subject.records[stepIndex]
  // The verdict on an unanswered statement depends on other steps, so it is not cached.
  if (!record || record.outcomes.some(({ kind }) => kind === 'unknown'))
    return judgeStep(evidence, stepIndex, rules)
  const of = [plan.steps[stepIndex], reference.records[stepIndex], unrepeated]
  const by = [stepIndex, ...of, rules.profile, rules.hasPrecisions]
  const before = JUDGED.get(record)
  if (before?.by.every((one, at) => one === by[at])) return before.verdict
  const verdict = judgeStep(evidence, stepIndex, rules)
  JUDGED.set(record, { by, verdict })
  return verdict
}

function judgeStep(evidence: Evidence, stepIndex: number, rules: CaseRules): Verdict {
  const verdict = compareStep(evidence, stepIndex, rules)
  return verdict.kind === 'mismatch' ? addPostgresRule(verdict, evidence, rules.profile) : verdict
}

function compareStep(evidence: Evidence, stepIndex: number, rules: CaseRules): Verdict {
  const { profile } = rules
  const [reference, subject] = [
    evidence.reference.records[stepIndex],
    evidence.subject.records[stepIndex],
  ]
  if (!reference || !subject) {
    return {
      kind: 'inconclusive',
      because: 'the history ends before this step',
      stepIndex,
      ignored: [],
    }
  }
  const asked = ignoreOracleQuery(evidence, stepIndex)
  if (asked) return agree([asked])
  const race = findTruncationByCancel(evidence, stepIndex) ?? findCancelRace(evidence, stepIndex)
  if (race) return race
  const ignored: Ignored[] = []
  // An endpoint that sends an error and then closes the connection has lost the session, so compare
  // this as a crash.
  if (isLostAfterError(subject)) {
    const compared = compareOutcomes(reference.outcomes.at(-1), subject.outcomes.at(-1), {
      ...rules,
      comparison: AS_BAG,
    })
    if (compared.kind === 'different')
      return { kind: 'mismatch', ...compared.difference, stepIndex, ignored }
  }
  const missing = findMissingResults(reference, subject)
  if (missing) return { ...missing, stepIndex, ignored }
  const answers = Math.max(reference.outcomes.length, subject.outcomes.length)
  for (let answer = 0; answer < answers; answer += 1) {
    const [left, right] = [reference.outcomes[answer], subject.outcomes[answer]]
    // A side that could not read a result did not run the remaining statements of the text.
    const last = left && right ? undefined : (left ? subject : reference).outcomes.at(-1)
    if (last?.kind === 'error' && last.isUnread)
      return { kind: 'inconclusive', because: last.message, stepIndex, ignored }
    const comparison = comparisonAt(evidence, { stepIndex, answer, answers }, profile)
    ignored.push(...listIgnoredParts(comparison, left))
    if (isUndetermined(evidence, stepIndex, answer))
      return agree([ignoreNondeterministic(comparison)])
    // A client waits for ReadyForQuery even if the preceding result is complete.
    const due = left ?? (right && isTimeout(right) ? reference.outcomes.at(-1) : undefined)
    const compared = compareOutcomes(due, right, { ...rules, comparison })
    if (compared.kind === 'undecided') {
      return { kind: 'inconclusive', because: compared.because, stepIndex, ignored }
    }
    if (compared.kind === 'ignored') ignored.push(compared)
    else ignored.push(...(compared.ignored ?? []))
    const holder =
      compared.kind === 'different' && compared.difference.mismatch === 'hang'
        ? waitsForAnother(evidence, stepIndex, profile)
        : undefined
    if (holder !== undefined) {
      const because = `a statement got no response while session ${holder} had an open transaction`
      return { kind: 'inconclusive', because, stepIndex, ignored }
    }
    if (compared.kind !== 'different') continue
    if (
      compared.difference.mismatch !== 'error-class' ||
      !isAbortedFirst(evidence, stepIndex, answer)
    )
      return { kind: 'mismatch', ...compared.difference, stepIndex, ignored }
    ignored.push({ what: 'error class', because: 'the transaction was already aborted' })
  }
  return profile.status === 'untold' ? agree(ignored) : compareStatus(reference, subject, ignored)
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

/**
 * Detects a server that returns too few results for a multi-statement query. The results then
 * cannot be matched to their statements.
 */
function findMissingResults({ outcomes: right }: StepRecord, subject: StepRecord) {
  const { outcomes } = subject
  const isDone =
    hasSucceeded(subject) && right.every(({ kind }) => kind === 'rows' || kind === 'done')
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
function ignoreOracleQuery({ plan }: Evidence, stepIndex: number): Ignored | undefined {
  const question = questionIn(statementAt(plan, stepIndex)?.sql ?? '')
  if (!question) return undefined
  const because = `the oracle ${question.oracle} checks it`
  return { what: `the result of the oracle query ${question.rule}`, because }
}

/**
 * A canceled query must end with an error. If it ends normally without its row, the client takes
 * the result as complete.
 */
function findTruncationByCancel(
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
function findCancelRace({ plan, ...sides }: Evidence, stepIndex: number): Verdict | undefined {
  const afterMs = statementAt(plan, stepIndex)?.wire?.cancelAfterMs
  const records = [sides.reference.records[stepIndex], sides.subject.records[stepIndex]]
  const ended = records.find((record) => record && hasSucceeded(record))
  const isCut = records.some((record) => record && isInterrupted(record))
  if (afterMs === undefined || !isCut || !ended) return undefined
  const nsMax = BigInt(afterMs + CANCEL_ARRIVES_MS) * 1_000_000n
  if (ended.completedNs - ended.invokedNs > nsMax) return undefined
  const because = 'one side finished before its cancel request arrived'
  return { kind: 'inconclusive', because, stepIndex, ignored: [] }
}

function isLostAfterError({ outcomes }: StepRecord): boolean {
  const [before, last] = outcomes.slice(-2)
  return before?.kind === 'error' && last?.kind === 'unknown' && last.reason === 'connection-lost'
}

function hasSucceeded({ outcomes }: StepRecord): boolean {
  return outcomes.every(({ kind }) => kind === 'rows' || kind === 'done')
}

function isInterrupted({ outcomes }: StepRecord): boolean {
  const last = outcomes.at(-1)
  return last?.kind === 'error' && last.errorClass === 'interrupt'
}

/** Whether a statement succeeds in only some of the reference's runs. */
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

function compareStatus(
  reference: StepRecord,
  subject: StepRecord,
  ignored: readonly Ignored[],
): Verdict {
  const [left, right] = [reference.status, subject.status]
  if (left === undefined || right === undefined || left === right) return agree(ignored)
  return {
    kind: 'mismatch',
    mismatch: 'status',
    code: 'wrong-status',
    facts: { expected: STATUS[left], actual: STATUS[right] },
    stepIndex: reference.stepIndex,
    summary: `the transaction is ${STATUS[right]}, where it should be ${STATUS[left]}`,
    reference: `${left} (${STATUS[left]})`,
    subject: `${right} (${STATUS[right]})`,
    ignored,
  }
}

const STATUS = { I: 'idle', T: 'open', E: 'failed' } as const
