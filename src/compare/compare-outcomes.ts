import { type Assertion, listPrimaryFailures } from '../core/assertion.js'
import { firstLine } from '../core/clip.js'
import {
  type Done,
  type Failure,
  isSuccess,
  type Outcome,
  type Rows,
  TOLERATED,
} from '../core/outcome.js'
import { buildAssertion, buildDifference, type Difference, describeOutcome } from './describe.js'
import {
  buildWrongErrorClass,
  buildWrongOutcome,
  compareOutcomeKinds,
  type OutcomeVerdict,
} from './outcome-kinds.js'
import type { RowRules } from './rows/compare-columns.js'
import { compareRows, type RowComparison } from './rows/compare-rows.js'
import { isSameCommandTag } from './tags.js'
import { assertVaryingColumns } from './varying/results.js'

export type { OutcomeVerdict }

export interface OutcomeComparison {
  /** Has the first difference, if there is one. */
  readonly verdict: OutcomeVerdict
  readonly assertions: readonly Assertion<Difference>[]
}

/** For callers that only ask whether two outcomes differ. */
export function compareOutcomes(
  reference: Outcome | undefined,
  subject: Outcome | undefined,
  rules: RowRules,
): OutcomeVerdict {
  return assertOutcomes(reference, subject, rules).verdict
}

/** Compares every aspect of one statement's two outcomes. */
export function assertOutcomes(
  reference: Outcome | undefined,
  subject: Outcome | undefined,
  rules: RowRules,
): OutcomeComparison {
  const ofKinds = compareOutcomeKinds(reference, subject)
  const kinds = assertKinds(reference, subject, ofKinds)
  const tolerated = subject?.kind === 'violation' && subject[TOLERATED]
  if (tolerated)
    return {
      verdict: ofKinds,
      assertions: [...kinds, ...assertTolerated(reference, tolerated, rules)],
    }
  if (!isSuccess(reference) || !isSuccess(subject)) return { verdict: ofKinds, assertions: kinds }
  const body = compareBodies(reference, subject, rules)
  const assertions = [...kinds, ...body.assertions, ...assertTag(reference, subject)]
  const [difference] = listPrimaryFailures(assertions)
  const notes = reference.kind === 'rows' && { ignored: body.ignored }
  return {
    verdict: difference ? { kind: 'different', difference, ...notes } : { kind: 'same', ...notes },
    assertions,
  }
}

/** Compares the outcome that a lenient driver reads behind a protocol violation. */
function assertTolerated(
  reference: Outcome | undefined,
  subject: Rows | Done | Failure,
  rules: RowRules,
): readonly Assertion<Difference>[] {
  const isMiscounted =
    subject.kind === 'rows' && (subject.count ?? subject.rows.length) !== subject.rows.length
  if (!isMiscounted) return assertOutcomes(reference, subject, rules).assertions
  if (reference?.kind !== 'rows') return []
  // If rows are missing, that is why the count is wrong.
  const isSameBug = subject.rows.length !== reference.rows.length
  return [
    ...compareRows(reference, subject, rules).assertions,
    ...assertTag(reference, subject),
  ].map((one) => (isSameBug ? { ...one, isSecondary: true } : one))
}

/** A clean rejection is no mismatch, but its assertion fails, because the feature may have worked before. */
function assertKinds(
  reference: Outcome | undefined,
  subject: Outcome | undefined,
  verdict: OutcomeVerdict,
): Assertion<Difference>[] {
  const isSecondary = verdict.kind === 'undecided'
  const found = verdict.kind === 'different' ? verdict.difference : undefined
  if (reference?.kind === 'error' && subject?.kind === 'error') {
    const { sqlstate, errorClass } = subject
    const wrong = isSecondary ? buildWrongErrorClass(reference, subject) : found
    const ofClass = {
      ...buildAssertion('error-class', wrong, `${sqlstate} ${errorClass}`),
      isSecondary,
      sqlstate,
    }
    return [buildAssertion('outcome', undefined), ...(verdict.kind === 'ignored' ? [] : [ofClass])]
  }
  const observed =
    subject?.kind === 'error' ? summarizeError(subject) : (subject?.kind ?? 'nothing')
  const outcome = {
    ...buildAssertion(
      'outcome',
      isSecondary ? buildWrongOutcome(reference, subject) : found,
      observed,
    ),
    isSecondary,
  }
  if (!isSuccess(reference)) return [outcome]
  // `succeeds` is separate, so that a wrong kind of success does not excuse a new error.
  return isSuccess(subject)
    ? [buildAssertion('succeeds', undefined), outcome]
    : [{ ...outcome, name: 'succeeds' }]
}

/** The SQLSTATE and the message without quoted text and without words that contain digits. */
function summarizeError({ sqlstate = '', message }: Failure): string {
  const words = firstLine(message)
    .replaceAll(/"[^"]*"|'[^']*'/g, '_')
    .split(' ')
  return [sqlstate, ...words.map((word) => (/\d/.test(word) ? '_' : word))].join(' ')
}

function compareBodies(
  reference: Rows | Done,
  subject: Rows | Done,
  rules: RowRules,
): RowComparison {
  if (reference.kind === 'rows' && subject.kind === 'rows') {
    const { assertions, ignored } = compareRows(reference, subject, rules)
    // Where the protocol requires these two numbers to be equal, the client reports a violation.
    const counts = assertTagCount(subject.rows.length, subject.count).map((one) => ({
      ...one,
      isSecondary: true,
    }))
    const varying = assertVaryingColumns([reference, subject], rules, assertions)
    return { assertions: [...assertions, ...varying, ...counts], ignored }
  }
  // With the rule `columns`, the count depends on a volatile function.
  if (reference.kind !== 'done' || rules.comparison.rows === 'columns')
    return { assertions: [], ignored: [] }
  if (subject.kind === 'done')
    return { assertions: assertTagCount(reference.affected, subject.affected), ignored: [] }
  // A surplus result set must not mask the count in its tag.
  const counts = assertTagCount(reference.affected, subject.count)
  return { assertions: counts.map((one) => ({ ...one, isSecondary: true })), ignored: [] }
}

function assertTagCount(
  expected: number | undefined,
  actual: number | undefined,
): Assertion<Difference>[] {
  if (expected === undefined || actual === undefined) return []
  if (expected === actual) return [buildAssertion('tag-count', undefined)]
  const sides = [expected, actual].map((affected) => describeOutcome({ kind: 'done', affected }))
  const facts = { expected: `${expected}`, actual: `${actual}` }
  const described = {
    code: 'wrong-affected-rows',
    facts,
    summary: `expected ${sides[0]}, got ${actual}`,
  } as const
  return [
    buildAssertion('tag-count', buildDifference('affected-rows', described, sides), facts.actual),
  ]
}

function assertTag(reference: Rows | Done, subject: Rows | Done): Assertion<Difference>[] {
  const [expected, actual] = [reference.tag, subject.tag]
  if (isSameCommandTag(expected, actual))
    return expected && actual ? [buildAssertion('tag', undefined)] : []
  const summary = `the command tag ${expected} became ${actual}`
  const wrong = buildDifference(
    'tag',
    { code: 'wrong-tag', facts: { expected, actual }, summary },
    [expected ?? '', actual ?? ''],
  )
  // A missing or unexpected result set usually comes with the other kind's tag.
  return [{ ...buildAssertion('tag', wrong), isSecondary: reference.kind !== subject.kind }]
}
