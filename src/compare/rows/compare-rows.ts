import type { Assertion } from '../../core/assertion.js'
import { buildGap, type Gap } from '../../core/gap.js'
import type { Column, Rows } from '../../core/outcome.js'
import { buildAssertion, type Difference } from '../describe.js'
import { compareAllowed } from './allowed-rows.js'
import {
  alignColumns,
  assertColumn,
  assertColumnCount,
  assertCopyHeader,
  listUncheckedTypes,
  type RowRules,
} from './compare-columns.js'
import { assertContents } from './compare-contents.js'
import { type MatchedResults, matchResults } from './match-results.js'
import { listMissingValues } from './missing-values.js'
import { retypeColumn } from './retyped.js'
import { buildWrongRowCount, findWrongFormat } from './row-differences.js'
import { inferSentFormats } from './sent-formats.js'

export interface RowComparison {
  readonly assertions: readonly Assertion<Difference>[]
  readonly ignored: readonly Gap[]
}

/** Compares two result sets. No assertion is skipped because a different column or aspect failed. */
export function compareRows(reference: Rows, subject: Rows, rules: RowRules): RowComparison {
  if (rules.comparison.rows === 'none') return { assertions: [], ignored: [] }
  const width = assertColumnCount(reference, subject)
  const compare = width.failures.length === 0 ? compareReadable : compareSharedColumns
  const { assertions, ignored } = compare(reference, subject, rules)
  return { assertions: [width, ...assertCopyHeader(reference, subject), ...assertions], ignored }
}

/** A column that one side cannot read gets the same placeholders on both. */
function compareReadable(reference: Rows, subject: Rows, rules: RowRules): RowComparison {
  const unread = reference.columns.map((one, at) =>
    [one, subject.columns[at]].find((column) => column?.isUnread),
  )
  if (!unread.some(Boolean)) return compareAligned(reference, subject, rules)
  const blank = (result: Rows): Rows => ({
    ...result,
    columns: result.columns.map((one, at) => unread[at] ?? one),
    rows: result.rows.map((row) => row.map((cell, at) => (unread[at] ? null : cell))),
  })
  const { assertions, ignored } = compareAligned(blank(reference), blank(subject), rules)
  const gaps = unread.flatMap((one) =>
    one ? buildGap('tolerated', 'column', `column ${one.name}`, UNREAD) : [],
  )
  return { assertions, ignored: [...ignored, ...gaps] }
}

const UNREAD = 'the library of DuckDB for Node cannot read its type'

function compareSharedColumns(reference: Rows, subject: Rows, rules: RowRules): RowComparison {
  const indices = alignColumns(reference, subject)
  const aligned = {
    ...subject,
    columns: reference.columns.map((column, at) => subject.columns[indices[at] ?? -1] ?? column),
    rows: subject.rows.map((row) => indices.map((at = -1) => row[at] ?? null)),
  }
  const absent = indices.flatMap((at, index) =>
    at === undefined || reference.columns[index]?.isUnread ? [{ index, rule: 'any' as const }] : [],
  )
  const comparison = {
    ...rules.comparison,
    columns: [...(rules.comparison.columns ?? []), ...absent],
    allowed: undefined,
  }
  const { assertions, ignored } = compareAligned(reference, aligned, { ...rules, comparison })
  // Columns that share only their position may be unrelated.
  const isGuess = aligned.columns.some(({ name }, at) => name !== reference.columns[at]?.name)
  return {
    assertions: isGuess ? assertions.map((one) => ({ ...one, isSecondary: true })) : assertions,
    ignored,
  }
}

function compareAligned(reference: Rows, subject: Rows, rules: RowRules): RowComparison {
  const { comparison, profile } = rules
  const ofColumns = reference.columns.map((column, at) =>
    assertColumn([column, subject.columns[at] as Column], at, rules),
  )
  const unchecked = listUncheckedTypes(reference, subject, profile)
  if (comparison.rows === 'columns') return { assertions: ofColumns.flat(), ignored: unchecked }
  if (comparison.rows === 'count')
    return {
      assertions: [...ofColumns.flat(), assertRowCount(reference, subject)],
      ignored: unchecked,
    }
  const mistyped = [...ofColumns.keys()].filter((at) =>
    ofColumns[at]?.some(({ failures }) => failures[0]?.mismatch === 'type'),
  )
  const { assertions, ignored } = compareValues(reference, subject, mistyped, rules)
  return { assertions: [...ofColumns.flat(), ...assertions], ignored: [...ignored, ...unchecked] }
}

/** Values are compared in the format in which they really arrived, and come before a wrong format. */
function compareValues(
  reference: Rows,
  subject: Rows,
  mistyped: readonly number[],
  rules: RowRules,
): RowComparison {
  const { comparison } = rules
  const findDisallowed = (rows: Rows, { diff, canonical }: MatchedResults) =>
    diff.kind === 'same'
      ? comparison.allowed && compareAllowed(reference, rows, { ...rules, both: canonical })
      : undefined
  const declared = matchResults(reference, subject, rules)
  const isRight = declared.diff.kind === 'same' && !findDisallowed(subject, declared)
  const sent = isRight ? subject : inferSentFormats(subject, reference)
  const asSent = sent === subject ? declared : matchResults(reference, sent, rules)
  // The format of a column with the wrong type cannot be inferred.
  const retype = (rows: Rows, at: number): Rows => retypeColumn(reference, rows, at)
  const typed =
    isRight || mistyped.length === 0
      ? sent
      : inferSentFormats(mistyped.reduce(retype, subject), reference)
  const retyped = typed === sent ? asSent : matchResults(reference, typed, rules)
  const compared = [...reference.columns.keys()].filter(
    (at) => !comparison.columns?.some(({ index, rule }) => index === at && rule === 'any'),
  )
  const disallowed = isRight ? undefined : findDisallowed(typed, retyped)
  const formats = subject.columns.flatMap((column, at) => {
    const inferred = sent.columns[at] as Column
    const countWrong = (results: MatchedResults): number =>
      listMissingValues(results, at, comparison).length
    // Beside wrong values, an inferred format that corrects none of them is only a guess.
    const isSecondary =
      inferred.type !== column.type &&
      (mistyped.includes(at) ||
        (asSent.diff.kind !== 'same' && countWrong(asSent) >= countWrong(declared)))
    return assertFormat([column, inferred], at, compared.includes(at)).map((one) => ({
      ...one,
      isSecondary,
    }))
  })
  const assertions = [
    assertRowCount(reference, subject, retyped),
    ...assertContents({ asSent, retyped, compared }, rules),
    // Any of several rows may be returned, so the wrong one is not recorded.
    ...(comparison.allowed
      ? [buildAssertion('other:allowed-rows', disallowed, disallowed?.mismatch)]
      : []),
    ...formats,
  ]
  return { assertions, ignored: asSent.canonical.ignored }
}

/** `format:N` says whether compared values arrive as requested. Any other wrong format is listed apart. */
function assertFormat(
  [column, sent]: readonly [Column, Column],
  at: number,
  isCompared: boolean,
): Assertion<Difference>[] {
  const wrong = findWrongFormat(column, sent)
  const other = wrong ? [buildAssertion(`other:format-${at + 1}`, wrong)] : []
  if (!isCompared) return other
  const isAsRequested =
    column.type.kind === 'pg' && column.type.isUnasked && wrong?.subject === 'text'
  return isAsRequested
    ? [buildAssertion(`format:${at + 1}`, undefined), ...other]
    : [buildAssertion(`format:${at + 1}`, wrong)]
}

function assertRowCount(
  { rows: left }: Rows,
  { rows: right }: Rows,
  results?: MatchedResults,
): Assertion<Difference> {
  const wrong =
    left.length === right.length
      ? undefined
      : buildWrongRowCount(left.length, right.length, results)
  return buildAssertion('row-count', wrong, `${right.length}`)
}
