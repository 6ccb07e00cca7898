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

/** A step that was sent again in another protocol mode keeps the failure of its planned one, unless it has its own. */
export function addModeRejection(
  assertions: readonly Assertion<Difference>[],
  reference: Outcome | undefined,
  { rejection, profile }: { readonly rejection?: Failure; readonly profile: RowRules['profile'] },
): readonly Assertion<Difference>[] {
  if (!rejection) return assertions
  const verdict: OutcomeVerdict = profile.isComplete
    ? compareOutcomeKinds(reference, rejection)
    : { kind: 'undecided', reason: 'unsupported', because: rejection.message }
  const failed = assertKinds(reference, rejection, verdict).find(({ failures }) => failures[0])
  const own = assertions.find(({ name }) => name === failed?.name)
  return !failed || own?.failures[0]
    ? assertions
    : [failed, ...assertions.filter((one) => one !== own)]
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
    const all = [...assertions, ...assertVaryingColumns([reference, subject], rules, assertions)]
    // Where the protocol requires these two numbers to be equal, the client reports a violation.
    if (!subject[TOLERATED]?.some(({ facts }) => facts?.code === 'wrong-row-count')) {
      const counts = assertTagCount(subject.rows.length, subject.count)
      return { assertions: [...all, ...counts.map(toSecondary)], ignored }
    }
    // If the tag counts the rows that should have come, the violation already says that some did not.
    const isSameBug = subject.count === reference.rows.length
    return { assertions: isSameBug ? all.map(toSecondary) : all, ignored }
  }
  // With the rule `columns`, the count depends on a volatile function.
  if (reference.kind !== 'done' || rules.comparison.rows === 'columns')
    return { assertions: [], ignored: [] }
  if (subject.kind === 'done')
    return { assertions: assertTagCount(reference.affected, subject.affected), ignored: [] }
  // A surplus result set must not mask the count in its tag.
  const counts = assertTagCount(reference.affected, subject.count)
  return { assertions: counts.map(toSecondary), ignored: [] }
}

function toSecondary(assertion: Assertion<Difference>): Assertion<Difference> {
  return { ...assertion, isSecondary: true }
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
