import { compareOutcomes } from '../../judge/compare-outcomes.js'
import { describeOutcome } from '../../judge/describe.js'
import type { RowRules } from '../../judge/rows/compare-rows.js'
import { isSameCommandTag } from '../../judge/tags.js'
import { firstLine } from '../../model/clip.js'
import { type Done, type Failure, isSuccess, type Outcome, type Rows } from '../../model/outcome.js'
import { buildNamedCheck, type NamedCheck } from './check-result.js'
import { checkRows } from './row-checks.js'

/** Checks the result of one statement. A clean rejection fails `outcome`: the feature may have worked before. */
export function checkOutcome(
  reference: Outcome,
  subject: Outcome | undefined,
  rules: RowRules,
): NamedCheck[] {
  const isSameKind = reference.kind === subject?.kind
  const isTolerated = !isSameKind && compareOutcomes(reference, subject, rules).kind === 'ignored'
  const outcome = buildNamedCheck('outcome', isSameKind || isTolerated, {
    kind: 'outcome',
    title: describeWrongOutcome(reference, subject),
    expected: describeOutcome(reference),
    actual: describeOutcome(subject),
    observed: subject?.kind === 'error' ? summarizeError(subject) : (subject?.kind ?? 'nothing'),
  })
  if (reference.kind === 'error' && subject?.kind === 'error')
    return [outcome, ...checkError(reference, subject, rules)]
  if (!isSuccess(reference)) return [outcome]
  // Separate from `outcome`, so that a wrong kind of success does not excuse a new error.
  const succeeds = { name: 'succeeds', ...(!isSuccess(subject) && { failure: outcome.failure }) }
  if (!isSuccess(subject)) return [succeeds]
  return [
    succeeds,
    outcome,
    ...checkTag(reference, subject),
    ...checkBody(reference, subject, rules),
  ]
}

function describeWrongOutcome(reference: Outcome, subject: Outcome | undefined): string {
  if (!subject) return 'Missing result'
  if (subject.kind === 'error') return 'Unexpected error'
  if (reference.kind === 'error') return 'Missing error'
  return subject.kind === 'rows' ? 'Unexpected result set' : 'Missing result set'
}

/** The SQLSTATE and the message without quoted text and without words that contain digits. */
function summarizeError({ sqlstate = '', message }: Failure): string {
  const words = firstLine(message)
    .replaceAll(/"[^"]*"|'[^']*'/g, '_')
    .split(' ')
  return [sqlstate, ...words.map((word) => (/\d/.test(word) ? '_' : word))].join(' ')
}

function checkError(reference: Failure, subject: Failure, rules: RowRules): NamedCheck[] {
  const { kind } = compareOutcomes(reference, subject, rules)
  if (kind === 'ignored') return []
  return [
    buildNamedCheck('error-class', kind === 'same', {
      kind: 'error-class',
      title: `Wrong error class for a ${reference.errorClass} error`,
      expected: describeOutcome(reference),
      actual: describeOutcome(subject),
      observed: `${subject.sqlstate} ${subject.errorClass}`,
    }),
  ]
}

function checkTag({ tag: expected }: Rows | Done, { tag: actual }: Rows | Done): NamedCheck[] {
  if (!expected || !actual) return []
  const title = 'Wrong command tag'
  return [
    buildNamedCheck('tag', isSameCommandTag(expected, actual), {
      kind: 'tag',
      title,
      expected,
      actual,
    }),
  ]
}

function checkBody(reference: Rows | Done, subject: Rows | Done, rules: RowRules): NamedCheck[] {
  if (reference.kind === 'rows' && subject.kind === 'rows')
    return [
      ...checkRows(reference, subject, rules),
      ...checkCount(subject.rows.length, subject.count),
    ]
  if (reference.kind !== 'done' || subject.kind !== 'done') return []
  return rules.comparison.rows === 'columns' ? [] : checkCount(reference.affected, subject.affected)
}

function checkCount(expected: number | undefined, actual: number | undefined): NamedCheck[] {
  if (expected === undefined || actual === undefined) return []
  return [
    buildNamedCheck('tag-count', expected === actual, {
      kind: 'affected-rows',
      title: 'Wrong row count in the command tag',
      expected: `${expected}`,
      actual: `${actual}`,
    }),
  ]
}
