import { distinctBy } from '../core/distinct.js'
import { buildGap, type Gap, type GapReason } from '../core/gap.js'
import type { Evidence } from '../core/history.js'
import { LOCATION } from '../core/mismatch-location.js'
import {
  type Failure,
  isDiskFull,
  isInternalError,
  isNotSent,
  isOversized,
  type Outcome,
  TOLERATED,
  type Violation,
} from '../core/outcome.js'
import type { Mismatch } from '../core/verdict.js'
import { extractErrorPrefix } from '../sql/duckdb-error.js'
import { listPossibleErrorClasses } from '../sql/sqlstate-classes.js'
import {
  hasUnsupportedSqlstate,
  isUnsupportedError,
  isUnsupportedValidSql,
} from '../sql/unsupported.js'
import {
  buildOutcomeDifference,
  type Described,
  type Difference,
  describeOutcome,
} from './describe.js'
import { isSameErrorClass } from './error-class.js'
import { findErrorInRows } from './error-in-rows.js'

export type OutcomeVerdict =
  | { readonly kind: 'same'; readonly ignored?: readonly Gap[] }
  | { readonly kind: 'ignored'; readonly gap: Gap }
  | {
      readonly kind: 'different'
      readonly difference: Difference
      readonly ignored?: readonly Gap[]
    }
  /** The comparison cannot continue: neither this step nor any later one can be judged. */
  | { readonly kind: 'undecided'; readonly reason: GapReason; readonly because: string }

const SAME: OutcomeVerdict = { kind: 'same' }

/** Compares how two statements ended. Two successes of the same kind are the same here, whatever they returned. */
export function compareOutcomeKinds(
  reference: Outcome | undefined,
  subject: Outcome | undefined,
): OutcomeVerdict {
  const violation = [reference, subject].find((outcome) => outcome?.kind === 'violation')
  if (violation)
    return { kind: 'different', difference: describeViolation(violation, [reference, subject]) }
  const isUpstream =
    isInternalError(reference) || (reference?.kind === 'unknown' && reference.reason === 'crash')
  if (subject?.kind === 'error' && isInternalError(subject) && !isUpstream) {
    if (reference?.kind !== 'error')
      return { kind: 'different', difference: buildWrongOutcome(reference, subject) }
    const verdict = compareErrors(reference, subject)
    const isWrongClass =
      verdict.kind === 'different' && verdict.difference.mismatch === 'error-class'
    return isWrongClass ? verdict : buildUnexpectedInternalError(reference, subject)
  }
  if (reference?.kind === 'unknown' || subject?.kind === 'unknown') {
    return compareUnknownOutcomes(reference, subject)
  }
  // The reference executed the statement, whatever it returned.
  if (
    isNotSent(reference) &&
    reference.isUnread &&
    subject?.kind === 'error' &&
    !isNotSent(subject)
  )
    return compareOutcomeKinds({ kind: 'done', affected: undefined }, subject)
  const kept = [reference, subject].find(isNotSent)
  if (kept) return compareUnsent(kept, { reference, subject })
  if (isInternal(reference) && !isInternal(subject)) {
    const because = `the reference fails with an internal error: ${describeOutcome(reference)}`
    return buildUndecided('reference-failed', because)
  }
  for (const [side, outcome] of Object.entries({ reference, subject })) {
    if (!isDiskFull(outcome)) continue
    const because = `the disk of the ${side} is full; free some space: ${describeOutcome(outcome)}`
    return buildUndecided('masked', because)
  }
  if (reference?.kind === 'error' && subject?.kind === 'error')
    return compareErrors(reference, subject)
  if (subject?.kind === 'error' && isUnsupportedValidSql(subject)) {
    return buildUndecided(
      'unsupported',
      `the subject does not support it: ${describeOutcome(subject)}`,
    )
  }
  if (reference?.kind === subject?.kind) return SAME
  if (reference?.kind === 'error' && ONLY_WARNS.test(reference.message)) {
    const because = 'PostgreSQL only warns in this case, and clients rely on that'
    const what = 'a nested BEGIN, or COMMIT or ROLLBACK outside a transaction'
    return { kind: 'ignored', gap: buildGap('tolerated', 'cell', what, because) }
  }
  if (subject?.kind === 'done' && isEmptySuccess(reference)) {
    const because = 'DuckDB returns one without rows, and PostgreSQL none'
    return {
      kind: 'ignored',
      gap: buildGap('tolerated', 'cell', 'the result set of CHECKPOINT', because),
    }
  }
  return { kind: 'different', difference: buildWrongOutcome(reference, subject) }
}

function describeViolation(
  { what, facts, unanswered }: Violation,
  sides: readonly [Outcome | undefined, Outcome | undefined],
): Difference {
  const summary = `the endpoint broke the protocol: ${facts?.text ?? what}`
  const named = { detail: what, name: unanswered }
  return buildOutcomeDifference(
    'protocol',
    { code: 'protocol-violation', facts: named, summary },
    sides,
  )
}

/** Lists the violations of a step that a lenient driver reads past, each once. No comparison of outcomes sees them. */
export function listToleratedViolations(
  { reference, subject }: Evidence,
  stepIndex: number,
): readonly Mismatch[] {
  const expected = reference.records[stepIndex]?.outcomes ?? []
  const found = (subject.records[stepIndex]?.outcomes ?? []).flatMap((outcome, answer) =>
    (outcome[TOLERATED] ?? []).map((violation) => ({ violation, answer })),
  )
  return distinctBy(found, ({ violation }) => violation.what).map(({ violation, answer }) => ({
    kind: 'mismatch',
    ...describeViolation(violation, [expected[answer], violation]),
    ...(answer > 0 && { [LOCATION]: { answer } }),
    stepIndex,
    ignored: [],
  }))
}

/** DuckDB executes CHECKPOINT as a table function, whose only column is `Success`. */
function isEmptySuccess(outcome: Outcome | undefined): boolean {
  if (outcome?.kind !== 'rows' || outcome.rows.length > 0) return false
  return outcome.columns.map(({ name }) => name).join() === 'Success'
}

export function buildWrongOutcome(
  reference: Outcome | undefined,
  subject: Outcome | undefined,
): Difference {
  return buildOutcomeDifference('outcome', describeWrongOutcome(reference, subject), [
    reference,
    subject,
  ])
}

function describeWrongOutcome(
  reference: Outcome | undefined,
  subject: Outcome | undefined,
): Described {
  if (reference?.kind === 'done' && subject?.kind === 'rows')
    return {
      code: 'unexpected-result-set',
      summary: 'expected no result set, got one',
    }
  if (reference?.kind === 'rows' && subject?.kind === 'done')
    return { code: 'missing-result-set', summary: 'expected a result set, got none' }
  if (subject?.kind === 'error')
    return {
      code: 'unexpected-error',
      summary: 'the statement succeeds on the reference but fails on the subject',
    }
  if (reference?.kind === 'error' && subject)
    return {
      code: 'missing-error',
      ...(findErrorInRows(subject) !== undefined && { facts: { actual: 'a result row' } }),
      summary: 'the statement fails on the reference but succeeds on the subject',
    }
  const code = reference?.kind === 'error' ? 'missing-error' : 'wrong-outcome'
  return {
    code,
    summary: subject ? 'the server sends more results than expected' : 'a statement gets no result',
  }
}

/** DuckDB's errors for a BEGIN in a transaction, and for a COMMIT or ROLLBACK outside of one. */
const ONLY_WARNS = /no transaction is active|cannot start a transaction within a transaction/

/**
 * A crash is a difference, and so is a timeout of the subject alone. A timeout of the reference is
 * inconclusive.
 */
function compareUnknownOutcomes(
  reference: Outcome | undefined,
  subject: Outcome | undefined,
): OutcomeVerdict {
  if (reference?.kind === 'unknown' && reference.reason === 'crash' && reference.isSent === false)
    return buildUndecided('reference-failed', `no further response arrived: ${reference.detail}`)
  if (subject?.kind === 'unknown' && subject.isInvalidated && subject.isSent === false)
    return buildUndecided('masked', `no further response arrived: ${subject.detail}`)
  const sides = [reference, subject].flatMap((one) => (one?.kind === 'unknown' ? [one] : []))
  const isLate = sides.every(({ reason, isTooLarge }) => reason === 'timeout' || isTooLarge)
  const isLarge = subject?.kind === 'unknown' && subject.isTooLarge === true
  if ((isLarge && isAlsoLarge(reference)) || (isLate && isOversized(reference))) {
    return buildUndecided('reference-failed', 'the result is too large to be compared')
  }
  if (isLate && reference && reference.kind !== 'unknown') {
    const summary = isLarge
      ? 'the response of the subject never ends'
      : 'the subject does not respond'
    const code = isLarge ? 'endless-response' : 'no-response'
    return buildDifferentVerdict('hang', { code, summary }, reference, subject)
  }
  if (isLate) {
    return buildUndecided('reference-failed', 'a statement timed out, so its outcome is unknown')
  }
  return buildDifferentVerdict('crash', describeCrash(reference, subject), reference, subject)
}

/**
 * Above this size (in characters, plus `CELL` per cell), the subject's result may be correct and
 * merely too large to read.
 */
const LARGE = 32 << 20
const CELL = 16

function isAlsoLarge(reference: Outcome | undefined): boolean {
  if (reference?.kind !== 'rows') return false
  let size = 0
  for (const row of reference.rows) for (const cell of row) size += CELL + (cell?.length ?? 0)
  return size > LARGE
}

/** Says only what was observed, not a cause: a connection can be closed for many reasons. */
function describeCrash(reference: Outcome | undefined, subject: Outcome | undefined): Described {
  if (subject?.kind === 'unknown' && subject.isInvalidated)
    return {
      code: 'database-invalidated',
      summary: 'an internal error has invalidated the database',
    }
  const isSubject = subject?.kind === 'unknown' && subject.reason === 'connection-lost'
  if (!isSubject || reference?.kind === 'unknown')
    return { code: 'process-died', summary: 'a process or a connection died' }
  if (subject.isOpened === false)
    return { code: 'connect-failed', summary: 'no session could be opened for this statement' }
  const summary =
    subject.isSent === false
      ? 'the connection was closed before this statement was sent'
      : 'the connection was closed while the statement ran'
  return { code: 'connection-closed', summary }
}

/** A statement that neither side executed cannot affect later steps. The run counts it as not executed. */
function compareUnsent(
  kept: Failure,
  { reference, subject }: Readonly<Record<'reference' | 'subject', Outcome | undefined>>,
): OutcomeVerdict {
  if (reference?.kind === 'error' && subject?.kind === 'error') return SAME
  if (kept.isUnread)
    return { kind: 'ignored', gap: buildGap('tolerated', 'statement', 'an answer', kept.message) }
  return buildUndecided('not-sent', `a statement was sent to only one side: ${kept.message}`)
}

function compareErrors(reference: Failure, subject: Failure): OutcomeVerdict {
  const same = isSameErrorClass(reference, subject)
  const differ = (kind: Difference['mismatch'], code: Described['code'], summary: string) =>
    buildDifferentVerdict(kind, { code, summary }, reference, subject)
  if (same !== false && subject.lacksSqlstate) {
    const summary = 'an error has no SQLSTATE, so clients cannot classify it'
    return differ('protocol', 'sqlstate-missing', summary)
  }
  if (same && hasFalseInternalSqlstate(subject)) {
    const summary = `SQLSTATE ${subject.sqlstate} marks an ordinary error as internal`
    return differ('error-class', 'sqlstate-internal', summary)
  }
  if (same) return SAME
  if (same === undefined && isInternal(subject) && !isNamedAlike(reference, subject))
    return buildUnexpectedInternalError(reference, subject)
  if (same === undefined) {
    const because = `the endpoint's SQLSTATE ${subject.sqlstate ?? '(none)'} has no DuckDB class`
    return { kind: 'ignored', gap: buildGap('tolerated', 'cell', 'error class', because) }
  }
  if (isUnsupportedError(subject)) {
    return buildUndecided('unsupported', `the subject does not support it: ${subject.message}`)
  }
  if (hasUnsupportedSqlstate(subject)) {
    const summary = `SQLSTATE 0A000 marks a ${reference.errorClass} error as an unsupported feature`
    return differ('error-class', 'sqlstate-unsupported', summary)
  }
  return { kind: 'different', difference: buildWrongErrorClass(reference, subject) }
}

function buildUnexpectedInternalError(reference: Failure, subject: Failure): OutcomeVerdict {
  const facts = { expected: reference.errorClass }
  const summary = `${reference.errorClass} became an internal error of the endpoint`
  return buildDifferentVerdict(
    'error-class',
    { code: 'unexpected-internal-error', facts, summary },
    reference,
    subject,
  )
}

export function buildWrongErrorClass(reference: Failure, subject: Failure): Difference {
  const facts = {
    expected: reference.errorClass,
    actual: listPossibleErrorClasses(subject)
      .filter((name) => name !== reference.errorClass)
      .join(' or '),
  }
  const summary = `${facts.expected} became ${facts.actual}`
  return buildOutcomeDifference('error-class', { code: 'wrong-error-class', facts, summary }, [
    reference,
    subject,
  ])
}

/**
 * Checks the error class rather than the SQLSTATE, because a server may send XX000 for every error
 * and still pass on DuckDB's message.
 */
function isInternal(outcome: Outcome | undefined): boolean {
  return outcome?.kind === 'error' && outcome.errorClass === 'internal'
}

/**
 * Whether both messages name the same DuckDB error type, even one with no class here. The rest of
 * the message may differ, for example in a path.
 */
function isNamedAlike(reference: Failure, subject: Failure): boolean {
  const name = extractErrorPrefix(reference.message)
  return (
    subject.message === reference.message || (name !== undefined && subject.message.includes(name))
  )
}

/** Whether the SQLSTATE claims an internal error although the message shows a different kind. */
function hasFalseInternalSqlstate(failure: Failure): boolean {
  return failure.sqlstate?.startsWith('XX') === true && !isInternal(failure)
}

function buildUndecided(reason: GapReason, because: string): OutcomeVerdict {
  return { kind: 'undecided', reason, because }
}

function buildDifferentVerdict(
  mismatch: Difference['mismatch'],
  described: Described,
  reference: Outcome | undefined,
  subject: Outcome | undefined,
): OutcomeVerdict {
  return {
    kind: 'different',
    difference: buildOutcomeDifference(mismatch, described, [reference, subject]),
  }
}
