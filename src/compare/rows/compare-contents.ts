import type { Assertion } from '../../core/assertion.js'
import type { Column, Row, Rows } from '../../core/outcome.js'
import { buildAssertion, type Difference, describeRows } from '../describe.js'
import type { Determined } from '../determined/determined.js'
import type { RowRules } from './compare-columns.js'
import { type MatchedResults, matchResults } from './match-results.js'
import { listMissingValues, printActualValue } from './missing-values.js'
import { serializeRow } from './row-diff.js'
import {
  buildMissingValue,
  buildWrongOrder,
  buildWrongRowCount,
  buildWrongValue,
} from './row-differences.js'
import { listWrongCells } from './wrong-cells.js'

export interface Contents {
  /** The results as a client reads them. */
  readonly asSent: MatchedResults
  /** The same without the differences that a wrong column type explains. */
  readonly retyped: MatchedResults
  /** The indices of the columns whose values the statement determines. */
  readonly compared: readonly number[]
}

/** Compares the values of each column, how they form rows, and the order of the rows. */
export function assertContents(
  { asSent, retyped, compared }: Contents,
  rules: RowRules,
): Assertion<Difference>[] {
  const { comparison } = rules
  if (asSent.diff.kind === 'same')
    return [
      ...compared.map((at) => `value:${at + 1}`),
      'rows',
      ...(isOrdered(comparison) ? ['order'] : []),
    ].map((name) => ({ name, failures: [] }))
  const columns = compared.map((at) => ({ at, missing: listMissingValues(asSent, at, comparison) }))
  const wrong = columns.filter(({ missing }) => missing.length > 0).map(({ at }) => at)
  const isSameCount = asSent.left.length === asSent.right.length
  const cells =
    isSameCount && retyped.diff.kind === 'content'
      ? listWrongCells(retyped, retyped.diff, wrong)
      : []
  const values = columns.map(({ at, missing }): Assertion<Difference> => {
    const [name, first] = [`value:${at + 1}`, missing[0]]
    if (!first) return { name, failures: [] }
    const paired = cells
      .filter((cell) => cell.at === at)
      .map((cell) => buildWrongValue(retyped, cell))
    return {
      name,
      failures:
        paired.length > 0 ? paired : [buildMissingValue(asSent.columns[at] as Column, first)],
      isSecondary: paired.length === 0 && !(isSameCount && retyped === asSent),
      observed: JSON.stringify(missing.map(printActualValue).sort()),
      missing,
    }
  })
  const isFirst = ({ name }: Assertion<Difference>) =>
    Number(name === `value:${(cells[0]?.at ?? 0) + 1}`)
  values.sort((one, other) => isFirst(other) - isFirst(one))
  if (!isSameCount)
    return [
      ...values,
      ...assertNoExtraRows(asSent, comparison),
      ...assertOrderOfRightRows(retyped, rules),
    ]
  const whole =
    wrong.length < compared.length
      ? assertWholeRows(asSent, wrong, rules)
      : assertOrderOfRightRows(retyped, rules)
  return [...values, ...whole]
}

function isOrdered({ rows }: Determined): boolean {
  return rows === 'ordered' || rows === 'ties'
}

/**
 * Asserts that the correct columns form the right rows, in the right order. The names list the
 * excluded columns, because results with different exclusions are not comparable.
 */
function assertWholeRows(
  all: MatchedResults,
  wrong: readonly number[],
  rules: RowRules,
): Assertion<Difference>[] {
  const { columns, canonical } = all
  const exclude = (rows: readonly Row[]): Rows => ({
    kind: 'rows',
    columns,
    rows: rows.map((row) => row.map((cell, at) => (wrong.includes(at) ? null : cell))),
  })
  const rest =
    wrong.length === 0
      ? all
      : matchResults(exclude(canonical.reference), exclude(canonical.subject), rules)
  const suffix = wrong.length > 0 ? `:except-${wrong.map((at) => at + 1).join('+')}` : ''
  const [cell] = rest.diff.kind === 'content' ? listWrongCells(rest, rest.diff, []) : []
  const rows = buildAssertion(`rows${suffix}`, cell && buildWrongValue(rest, cell))
  if (cell || !isOrdered(rules.comparison)) return [rows]
  const order = buildWrongOrder({ ...all, diff: rest.diff })
  return [rows, buildAssertion(`order${suffix}`, order, describeRows(columns, rest.right))]
}

/** Restates a wrong row count by the rows that only the subject has, so that a recording notices different ones. */
function assertNoExtraRows(all: MatchedResults, { ties }: Determined): Assertion<Difference>[] {
  const { diff, left, right } = all
  if (diff.kind !== 'content' || diff.onlySubject.length === 0) return []
  // If LIMIT or OFFSET cuts through equal sort keys, only the keys are determined.
  const keys = ties?.cut.first || ties?.cut.last ? ties.keys : undefined
  const rows = keys ? right.map((row) => keys.map((at) => row[at] ?? null)) : diff.onlySubject
  const wrong = buildWrongRowCount(left.length, right.length, all)
  const observed = rows.map(serializeRow).sort().join()
  return [{ ...buildAssertion('other:extra-rows', wrong, observed), isSecondary: true }]
}

/** If the row count or every column is wrong, the rows that both sides have must still be in order. */
function assertOrderOfRightRows(all: MatchedResults, rules: RowRules): Assertion<Difference>[] {
  const { columns, canonical, left, right } = all
  let { diff } = all
  if (diff.kind === 'content' && isOrdered(rules.comparison)) {
    const wrong = new Set([...diff.onlyReference, ...diff.onlySubject].map(serializeRow))
    const keepRight = (rows: readonly Row[], ruled: readonly Row[]): Rows => ({
      kind: 'rows',
      columns,
      rows: rows.filter((_, at) => !wrong.has(serializeRow(ruled[at] ?? []))),
    })
    diff = matchResults(
      keepRight(canonical.reference, left),
      keepRight(canonical.subject, right),
      rules,
    ).diff
  }
  const order = buildWrongOrder({ ...all, diff })
  return order ? [buildAssertion('other:wrong-order', order)] : []
}
