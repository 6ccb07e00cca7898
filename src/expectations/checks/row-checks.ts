import { typeName } from '../../judge/describe.js'
import type { Determined } from '../../judge/determined/determine.js'
import { comparableRows } from '../../judge/rows/cells.js'
import {
  compareRows,
  isUndescribed,
  isWrittenName,
  type RowRules,
} from '../../judge/rows/compare-rows.js'
import { inferSentFormats } from '../../judge/rows/sent-formats.js'
import type { Column, Row, Rows } from '../../model/outcome.js'
import { buildNamedCheck, type NamedCheck } from './check-result.js'
import { type CanonicalResults, checkValues, listComparedColumns } from './value-checks.js'

/** Checks two result sets. No check is skipped because a different column or aspect failed. */
export function checkRows(reference: Rows, subject: Rows, rules: RowRules): NamedCheck[] {
  const { rows } = rules.comparison
  if (rows === 'none') return []
  const width = buildNamedCheck('columns', reference.columns.length === subject.columns.length, {
    kind: 'type',
    title: 'Wrong number of columns',
    expected: `${reference.columns.length}`,
    actual: `${subject.columns.length}`,
  })
  const counts = rows === 'columns' ? [] : [checkRowCount(reference, subject)]
  if (width.failure) return [width, ...counts]
  const described = reference.columns.flatMap((column, at) =>
    checkColumn([column, subject.columns[at] as Column], at, rules),
  )
  const isCompared = rows !== 'columns' && rows !== 'count'
  return [
    width,
    ...counts,
    ...described,
    ...(isCompared ? checkContents(reference, subject, rules) : []),
  ]
}

function checkRowCount({ rows: expected }: Rows, { rows: actual }: Rows): NamedCheck {
  return buildNamedCheck('row-count', expected.length === actual.length, {
    kind: 'row-count',
    title: actual.length < expected.length ? 'Too few rows' : 'Too many rows',
    expected: `${expected.length}`,
    actual: `${actual.length}`,
  })
}

function checkColumn(
  [expected, actual]: readonly [Column, Column],
  at: number,
  rules: RowRules,
): NamedCheck[] {
  if (isUndescribed(actual)) return []
  const { difference } = compareRows(
    { kind: 'rows', columns: [expected], rows: [] },
    { kind: 'rows', columns: [{ ...actual, name: expected.name }], rows: [] },
    // Whether other columns have a precision must not decide this column's result.
    { profile: rules.profile, comparison: { rows: 'columns', because: '' } },
  )
  const type = buildNamedCheck(`type:${at + 1}`, difference?.mismatch !== 'type', {
    kind: 'type',
    title: `Wrong type for a ${typeName(expected.type)} column`,
    expected: typeName(expected.type),
    actual: typeName(actual.type),
  })
  const name = buildNamedCheck(`name:${at + 1}`, expected.name === actual.name, {
    kind: 'column-names',
    title: 'Wrong column name',
    expected: expected.name,
    actual: actual.name,
  })
  return isWrittenName(expected.name) ? [name, type] : [type]
}

function checkContents(reference: Rows, subject: Rows, rules: RowRules): NamedCheck[] {
  const { columns } = reference
  const { comparison, profile } = rules
  const compared = listComparedColumns(columns, comparison)
  if (!compareRows(reference, subject, rules).difference) {
    const ofColumns = compared.flatMap((at) => [`format:${at + 1}`, `value:${at + 1}`])
    return [...ofColumns, 'rows', ...(isOrdered(comparison) ? ['order'] : [])].map((name) => ({
      name,
    }))
  }
  const sent = inferSentFormats(subject, reference)
  const results = { columns, ...comparableRows(reference, sent, profile.types) }
  const values = checkValues(results, comparison, (at) => {
    const format = getFormat(sent.columns[at]) === 'binary' ? ' in binary format' : ''
    return `${typeName((columns[at] as Column).type)} value${format}`
  })
  const wrong = [...values].flatMap(([at, { failure }]) => (failure ? [at] : []))
  return [
    ...compared.map((at) => checkFormat(subject.columns[at], sent.columns[at], at)),
    ...values.values(),
    ...(wrong.length < compared.length ? checkWholeRows(results, wrong, rules) : []),
  ]
}

function getFormat(column: Column | undefined): 'binary' | 'text' {
  return (column?.type.kind === 'pg' && column.type.format) || 'text'
}

function checkFormat(
  described: Column | undefined,
  sent: Column | undefined,
  at: number,
): NamedCheck {
  const isUnasked = described?.type.kind === 'pg' && described.type.isUnasked
  const [expected, actual] = [isUnasked ? 'text' : getFormat(described), getFormat(sent)]
  const title = 'Wrong result format'
  return buildNamedCheck(`format:${at + 1}`, expected === actual, {
    kind: 'protocol',
    title,
    expected,
    actual,
  })
}

function isOrdered({ rows }: Determined): boolean {
  return rows === 'ordered' || rows === 'ties'
}

/**
 * Checks that the correct columns form the right rows, in the right order. The names list the
 * excluded columns, because results with different exclusions are not comparable.
 */
function checkWholeRows(
  { columns, reference, subject }: CanonicalResults,
  wrong: readonly number[],
  { comparison, profile }: RowRules,
): NamedCheck[] {
  if (reference.length !== subject.length) return []
  const mask = (rows: readonly Row[]): Rows => ({
    kind: 'rows',
    columns,
    rows: rows.map((row) => row.map((cell, at) => (wrong.includes(at) ? null : cell))),
  })
  const rules = { profile, comparison: { ...comparison, allowed: undefined } }
  const { difference } = compareRows(mask(reference), mask(subject), rules)
  const suffix = wrong.length > 0 ? `:except-${wrong.map((at) => at + 1).join('+')}` : ''
  const note = wrong.length > 0 ? ' (columns with wrong values are shown as NULL)' : ''
  const sides = { expected: difference?.reference ?? '', actual: difference?.subject ?? '' }
  const rows = buildNamedCheck(`rows${suffix}`, !difference || difference.mismatch === 'order', {
    kind: 'value',
    title: `Values are in the wrong rows${note}`,
    ...sides,
  })
  if (rows.failure || !isOrdered(comparison)) return [rows]
  const order = { kind: 'order', title: `Wrong row order${note}`, ...sides } as const
  return [rows, buildNamedCheck(`order${suffix}`, !difference, order)]
}
