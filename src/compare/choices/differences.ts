import type { Evidence } from '../../core/history.js'
import type { Cell, Outcome, Row, Rows } from '../../core/outcome.js'
import type { Profile } from '../../core/profile.js'
import { isDataMismatch } from '../../core/severity.js'
import { parseKey, ROWS_KEY, type StateContents, type TableRows } from '../../core/state.js'
import type { ColumnRule } from '../../core/statement.js'
import { assertOutcomes } from '../compare-outcomes.js'
import { applyRules } from '../rows/cell-rule.js'
import { comparableRows } from '../rows/cells.js'
import { compareWithReference, findRows, subtractRows } from '../state-mismatch.js'
import { compareColumns, ROW_COUNT } from '../table-columns.js'
import { type AnswerPlace, comparisonAt } from '../unrepeated.js'

/** A result or a table in which one run of the reference differs from the subject. */
export interface DataDifference {
  /** The same in every run. For a table, this is its key. */
  readonly id: string
  /** The step of the result, or the number of steps before the table was read. */
  readonly at: number
  readonly answer?: number
  /** Roughly, the number of rows and columns that differ. */
  readonly distance: number
  /** The reference's data for each part that differs: `WHOLE`, and those of `compareColumns`. */
  readonly parts: ReadonlyMap<string, string>
  /** Undefined if they were not read. */
  readonly rows?: { readonly expected: TableRows; readonly actual: TableRows }
  /** For a query: converts another result of the reference to the form of `rows`. */
  readonly readRows?: (result: Rows) => TableRows
}

export const WHOLE = 'whole'
/** The part for a statement that succeeds on only one side. */
export const SUCCESS = 'success'

/** Lists them in the order of the plan, including those that only follow from an earlier one. */
export function listDataDifferences(evidence: Evidence, profile: Profile): DataDifference[] {
  const results = evidence.reference.records.flatMap(({ stepIndex, outcomes }) =>
    outcomes.flatMap(
      (_, answer) =>
        compareResult(evidence, { stepIndex, answer, answers: outcomes.length }, profile) ?? [],
    ),
  )
  return [...listDifferingTables(evidence), ...results].sort((one, other) => one.at - other.at)
}

function listDifferingTables(evidence: Evidence): DataDifference[] {
  const state = compareWithReference(evidence)
  if (!state) return []
  const { left, right, keys, excused } = state
  return keys
    .filter((key) => key.startsWith(ROWS_KEY))
    .map((id) => {
      const [expected, actual] = [left, right].map((one) => {
        const table = findRows(id, one)
        return (
          table && keepColumns(table, (at) => !excused?.get(id)?.includes(table.columns[at] ?? ''))
        )
      })
      const parts = new Map(compareColumns(id, [right, left], excused?.get(id))?.parts)
      parts.set(WHOLE, excused?.has(id) ? [...parts].join() : `${left.objects.get(id)}`)
      const at = parseKey(id).point ?? evidence.plan.steps.length
      return { id, at, ...measure(parts, expected && actual && { expected, actual }) }
    })
}

function compareResult(
  evidence: Evidence,
  place: AnswerPlace,
  profile: Profile,
): DataDifference | undefined {
  const { stepIndex: at, answer } = place
  const [left, right] = [evidence.reference, evidence.subject].map(
    ({ records }) => records[at]?.outcomes[answer],
  )
  const comparison = comparisonAt(evidence, place, profile)
  const wrong = assertOutcomes(left, right, { comparison, profile })
    .assertions.flatMap(({ failures }) => failures)
    .filter(({ mismatch }) => isDataMismatch(mismatch) || mismatch === 'outcome')
  if (!left || !right || wrong.length === 0) return undefined
  const id = { id: `${at} ${answer}`, at, answer }
  if (left.kind !== 'rows' || right.kind !== 'rows') {
    const part = left.kind === 'done' && right.kind === 'done' ? ROW_COUNT : SUCCESS
    return { ...id, ...measure(new Map([WHOLE, part].map((one) => [one, summarize(left)]))) }
  }
  const both = comparableRows(left, right, profile.types)
  const read = (rows: readonly Row[]) => readCompared({ ...left, rows }, comparison.columns ?? [])
  const [expected, actual] = [read(both.reference), read(both.subject)]
  // If the query's own LIMIT may take other rows, so may each column have other values.
  const isCut = comparison.allowed?.parts || comparison.rows === 'count'
  const compared = compareColumns(ROWS_KEY, [toState(actual.exact), toState(expected.exact)])
  const parts = new Map([...(compared?.parts ?? [])].filter(([one]) => !isCut || one === ROW_COUNT))
  const lines = expected.all.rows.map((row) => JSON.stringify(row))
  parts.set(WHOLE, (wrong[0]?.mismatch === 'order' ? lines : lines.sort()).join())
  const readRows = (result: Rows) =>
    read(comparableRows(result, right, profile.types).reference).all
  return { ...id, ...measure(parts, { expected: expected.all, actual: actual.all }), readRows }
}

/** The order of the operands changes the later digits of a floating-point sum, even for the same rows. */
const STABLE_DIGITS = 12

/** The values as their rules compare them. Those with a tolerance are rounded, and `exact` lacks them. */
function readCompared({ columns, rows: given }: Rows, rules: readonly ColumnRule[]) {
  const { rows, tolerant } = applyRules(given, columns, rules)
  const round = (cell: Cell, at: number): Cell =>
    tolerant.has(at) && cell
      ? cell.replaceAll(/\d+\.?\d*/g, (one) => `${Number(Number(one).toPrecision(STABLE_DIGITS))}`)
      : cell
  const table = {
    columns: columns.map(({ name }) => name),
    rows: rows.map((row) => row.map(round)),
  }
  const isCompared = (at: number) =>
    !rules.some(({ index, rule }) => index === at && rule === 'any')
  return {
    all: keepColumns(table, isCompared),
    exact: keepColumns(table, (at) => isCompared(at) && !tolerant.has(at)),
  }
}

function summarize(outcome: Outcome): string {
  return outcome.kind === 'done' ? `${outcome.affected}` : outcome.kind
}

function measure(parts: DataDifference['parts'], rows?: DataDifference['rows']) {
  const unmatched = rows ? listUnmatchedRows(rows).length : 0
  return { parts, rows, distance: parts.size + unmatched }
}

export function listUnmatchedRows({ expected, actual }: NonNullable<DataDifference['rows']>) {
  return [...subtractRows(expected, actual), ...subtractRows(actual, expected)]
}

export function keepColumns(table: TableRows, isKept: (at: number) => boolean): TableRows {
  const keep = <T>(row: readonly T[]) => row.filter((_, at) => isKept(at))
  return { columns: keep(table.columns), rows: table.rows.map(keep) }
}

function toState(table: TableRows): StateContents {
  return {
    objects: new Map([[ROWS_KEY, `${table.rows.length}`]]),
    tables: new Map([[ROWS_KEY, table]]),
  }
}
