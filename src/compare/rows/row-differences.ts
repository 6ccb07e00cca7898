import type { MissingValue } from '../../core/assertion.js'
import { excerptFirstDifference } from '../../core/clip.js'
import type { MismatchFacts } from '../../core/mismatch-code.js'
import { type DifferingCell, LOCATION } from '../../core/mismatch-location.js'
import type { Column, Row } from '../../core/outcome.js'
import type { MismatchKind } from '../../core/verdict.js'
import { parseMarked } from '../../values/postgres/column-reader.js'
import {
  buildDifference,
  type Described,
  type Difference,
  describeChange,
  describeRows,
  describeSides,
  rowFacts,
  typeName,
} from '../describe.js'
import type { MatchedResults } from './match-results.js'
import type { RowPair, WrongCell } from './wrong-cells.js'

const CELL_LENGTH_MAX = 120

/** Without `results`, the rows are not compared, and only their numbers are shown. */
export function buildWrongRowCount(
  expected: number,
  actual: number,
  results?: MatchedResults,
): Difference {
  const facts = { expected: `${expected}`, actual: `${actual}` }
  const summary = `the reference has ${expected} row${expected === 1 ? '' : 's'}, the subject ${actual}`
  const described = { code: 'wrong-row-count', facts, summary } as const
  if (results?.diff.kind !== 'content')
    return buildDifference('row-count', described, [facts.expected, facts.actual])
  const { columns, diff } = results
  const sides = [diff.onlyReference, diff.onlySubject]
  return {
    ...buildRowDifference('row-count', described, { columns, sides }),
    [LOCATION]: { row: diff.onlyReference[0] ?? diff.onlySubject[0] },
  }
}

function buildRowDifference(
  mismatch: MismatchKind,
  described: Described,
  {
    columns,
    sides,
  }: { readonly columns: readonly Column[]; readonly sides: readonly (readonly Row[])[] },
): Difference {
  const print = (rows: readonly Row[]): string => describeRows(columns, rows)
  return { mismatch, ...described, ...describeSides(sides, print, described.facts) }
}

export function buildWrongOrder({
  columns,
  left,
  right,
  diff,
}: MatchedResults): Difference | undefined {
  if (diff.kind !== 'order') return undefined
  const summary = `the rows are the same, but row ${diff.rowIndex + 1} is in the wrong position`
  return buildRowDifference(
    'order',
    { code: 'wrong-order', summary },
    { columns, sides: [left, right] },
  )
}

/** Shows all rows that differ, starting with the pair that has the cell. */
export function buildWrongValue(results: MatchedResults, { at, pair }: WrongCell): Difference {
  const { columns, canonical, left, right, diff } = results
  const cell = {
    column: columns[at] as Column,
    reference: canonical.reference[left.indexOf(pair[0])]?.[at] ?? null,
    subject: canonical.subject[right.indexOf(pair[1])]?.[at] ?? null,
  }
  const differing = diff.kind === 'content' ? [diff.onlyReference, diff.onlySubject] : []
  const sides = pair.map((row, side) => moveFirst(differing[side] ?? [row], row))
  const facts = { ...rowFacts(pair), ...buildCellFacts(cell) }
  const summary = describeChange(columns, pair, at)
  return {
    ...buildRowDifference('value', { code: 'wrong-value', facts, summary }, { columns, sides }),
    [LOCATION]: { cell, row: pair[0] },
  }
}

/** Describes a wrong value whose row is unknown. */
export function buildMissingValue(column: Column, { expected, actual }: MissingValue): Difference {
  const cell = { column, reference: expected, subject: actual === undefined ? 'no row' : actual }
  const pair: RowPair = [[cell.reference], [cell.subject]]
  const described = {
    code: 'wrong-value',
    facts: buildCellFacts(cell),
    summary: describeChange([column], pair, 0),
  } as const
  return {
    ...buildRowDifference('value', described, {
      columns: [column],
      sides: pair.map((row) => [row]),
    }),
    [LOCATION]: { cell },
  }
}

function buildCellFacts({
  column: { name, type },
  reference,
  subject,
}: DifferingCell): MismatchFacts {
  const isLong = Math.max(reference?.length ?? 0, subject?.length ?? 0) > CELL_LENGTH_MAX
  const { left, right } = isLong
    ? excerptFirstDifference(reference ?? '', subject ?? '', CELL_LENGTH_MAX)
    : { left: reference, right: subject }
  // A PostgreSQL client cannot decode a marked cell, or decodes it as a different value.
  const isMarked = type.kind === 'duckdb' && parseMarked(subject ?? '', type.name) !== undefined
  return {
    name,
    type: typeName(type),
    cell: { expected: reference && left, actual: subject && right },
    ...(isMarked && { postgresRule: 'value-format' }),
  }
}

function moveFirst(rows: readonly Row[], row: Row): readonly Row[] {
  const at = rows.indexOf(row)
  return at <= 0 ? rows : [row, ...rows.toSpliced(at, 1)]
}

/** An endpoint may send a different format (text or binary) than it declared or was asked for. */
export function findWrongFormat({ type }: Column, { type: sent }: Column): Difference | undefined {
  if (type.kind !== 'pg' || sent.kind !== 'pg') return undefined
  const [expected = 'text', actual = 'text'] = [type.format, sent.format]
  if (type.isUnasked && actual === 'binary') {
    const summary = 'results are sent in binary although the client requested text'
    return buildDifference('protocol', { code: 'unrequested-binary', facts: { actual }, summary }, [
      'text',
      'binary',
    ])
  }
  if (expected === actual) return undefined
  const summary = `results are described as ${expected} and come as ${actual}`
  return buildDifference(
    'protocol',
    { code: 'misdescribed-format', facts: { expected, actual }, summary },
    [expected, actual],
  )
}
