import {
  type Column,
  type ColumnRule,
  type Comparison,
  describeSides,
  diffRows,
  type Gap,
  type Row,
  type Rows,
  rowFacts,
} from '../../src/building-blocks.js'
import { type CellReader, type CellReaders, chooseCellReaders } from './cell-text.js'
import { formatDeclaredType } from './columns.js'
import type { AnswerComparison } from './first-difference.js'

export interface DeliveryRowRules {
  readonly rows: Comparison['rows']
  /**
   * The other result is only one page of this many rows. If the order is determined, they must be
   * the first rows.
   */
  readonly pageRows?: number
  /** Columns with a rule other than an exact comparison are ignored. */
  readonly columns?: readonly ColumnRule[]
}

export function compareRowsOf(left: Rows, right: Rows, rules: DeliveryRowRules): AnswerComparison {
  const { rows, pageRows = Number.POSITIVE_INFINITY, columns = [] } = rules
  if (rows === 'none') return { ignored: [] }
  const inexact = new Set(columns.filter(({ rule }) => rule !== 'exact').map(({ index }) => index))
  const readers = left.columns.map((_, at) =>
    inexact.has(at) ? INEXACT : chooseCellReaders(left, right, at),
  )
  const ignored = [
    ...listSkippedColumns(left.columns, readers),
    ...(inexact.size > 0 ? [INEXACT_COLUMNS] : []),
  ]
  const [all, other] = [
    decodeRowCells(left.rows, readers, 0),
    decodeRowCells(right.rows, readers, 1),
  ]
  const wanted = Math.min(all.length, pageRows)
  if (wanted !== other.length) {
    const { firstDifference } = buildRowDifference(
      'row-count',
      `expected ${wanted} row${wanted === 1 ? '' : 's'}, got ${other.length}`,
      [all, other],
      ignored,
    )
    const facts = { expected: `${wanted}`, actual: `${other.length}` }
    return { firstDifference: { ...firstDifference, facts }, ignored }
  }
  if (rows === 'count') return { ignored }
  const ordered = rows === 'ordered'
  const diff = diffRows(ordered ? all.slice(0, wanted) : all, other, ordered)
  if (diff.kind === 'same') return { ignored }
  if (diff.kind === 'order') {
    return buildRowDifference(
      'order',
      `row ${diff.rowIndex + 1} is in a different position`,
      [all, other],
      ignored,
    )
  }
  if (!ordered && diff.onlySubject.length === 0 && wanted < all.length) return { ignored }
  const [one, another] = [diff.onlyReference[0] ?? [], diff.onlySubject[0] ?? []]
  const summary = `expected (${formatRow(one)}), got (${formatRow(another)})`
  const found = buildRowDifference(
    'value',
    summary,
    [diff.onlyReference, diff.onlySubject],
    ignored,
  )
  const at = one.findIndex((cell, index) => cell !== another[index])
  const cell = { expected: one[at] ?? null, actual: another[at] ?? null }
  const facts = { ...found.firstDifference.facts, ...rowFacts([one, another]), cell }
  return { firstDifference: { ...found.firstDifference, facts }, ignored }
}

const SKIPPED: CellReader = () => '(not compared)'

const INEXACT: CellReaders = [SKIPPED, SKIPPED]
const INEXACT_COLUMNS: Gap = {
  reason: 'nondeterministic',
  extent: 'column',
  what: 'columns that are not compared exactly',
  because: 'their values are nondeterministic',
}

function listSkippedColumns(columns: readonly Column[], readers: readonly CellReaders[]): Gap[] {
  return columns.flatMap(({ type }, at): Gap[] =>
    readers[at] === undefined
      ? [
          {
            reason: 'tolerated',
            extent: 'column',
            what: `text versus binary values of ${formatDeclaredType(type)}`,
            because: 'the binary form of this type is not known',
          },
        ]
      : [],
  )
}

function decodeRowCells(rows: readonly Row[], readers: readonly CellReaders[], side: 0 | 1): Row[] {
  return rows.map((row) =>
    row.map((cell, at) => (cell === null ? null : (readers[at]?.[side] ?? SKIPPED)(cell))),
  )
}

function formatRow(row: Row): string {
  return row.map((cell) => cell ?? 'NULL').join(' | ')
}

/** The maximum number of rows shown per result in a finding. */
const ROWS_SHOWN_MAX = 20

function buildRowDifference(
  mismatch: 'row-count' | 'order' | 'value',
  summary: string,
  sides: readonly (readonly Row[])[],
  ignored: readonly Gap[],
): Required<AnswerComparison> {
  const {
    reference: first,
    subject: other,
    facts,
  } = describeSides(sides, (rows) => {
    const rest = rows.length - ROWS_SHOWN_MAX
    const shown = rows.slice(0, ROWS_SHOWN_MAX).map(formatRow)
    return [...shown, ...(rest > 0 ? [`and ${rest} more rows`] : [])].join('\n') || 'no row'
  })
  return { firstDifference: { mismatch, summary, first, other, facts }, ignored }
}
