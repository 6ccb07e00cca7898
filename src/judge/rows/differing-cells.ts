import type { Cell, Column, Outcome, Row, Rows } from '../../model/outcome.js'
import type { Profile } from '../../model/profile.js'
import { anyDuckType } from '../../types/duck-type.js'
import { isMarked, misreadValue } from '../../values/postgres/column-reader.js'
import { comparableRows } from './cells.js'
import { diffRows, type RowDiff } from './row-diff.js'
import { inSentFormats } from './sent-formats.js'

export const PARTNERS_MAX = 200

/** The cells in which the first row that only the reference has differs from the subject's most similar one. */
export function differingCells(
  reference: Outcome | undefined,
  subject: Outcome | undefined,
  types: Profile['types'],
) {
  if (reference?.kind !== 'rows' || subject?.kind !== 'rows') return []
  if (reference.columns.length !== subject.columns.length) return []
  // Beside a wrong value, a column that only came in the wrong format is not the one that is meant.
  const sent = inSentFormats(subject, reference)
  const wrong = sent === subject ? [] : firstCells(reference, sent, types)
  return wrong.length > 0 ? wrong : firstCells(reference, subject, types)
}

function firstCells(reference: Rows, subject: Rows, types: Profile['types']) {
  const both = comparableRows(reference, subject, types)
  const diff = diffRows(both.reference, both.subject, false)
  if (diff.kind !== 'content') return []
  const [row, partner] = firstPair(diff, reference.columns)
  return row.length > 0 && partner.length > 0 ? cellsOf(reference, row, partner) : []
}

/** The first row that only the reference has, and the subject's most similar one. A missing row is empty. */
export function firstPair(
  { onlyReference: [row = []], onlySubject }: RowDiff & { readonly kind: 'content' },
  columns: readonly Column[],
): readonly [Row, Row] {
  return [row, mostAlike(row, onlySubject.slice(0, PARTNERS_MAX), columns) ?? []]
}

/** A cell that clients misread counts as the value that it means. One that cannot be read may be any value, so it counts half. */
export function mostAlike(row: Row, others: readonly Row[], columns: readonly Column[]) {
  const types = columns.map(({ type }) => type.kind === 'duckdb' && anyDuckType(type.name))
  const likeness = (cell: Cell, at: number) => {
    const meant = cell && types[at] ? (misreadValue(cell, types[at]) ?? cell) : cell
    return cell === row[at] || meant === row[at] ? 2 : Number(isMarked(cell))
  }
  const counts = others.map((other) => other.reduce((sum, cell, at) => sum + likeness(cell, at), 0))
  return others[counts.indexOf(Math.max(...counts))]
}

function cellsOf({ columns }: Rows, row: Row, partner: Row) {
  return columns.flatMap((column, at) => {
    const [reference, subject] = [row[at] ?? null, partner[at] ?? null]
    return reference === subject ? [] : [{ column, reference, subject }]
  })
}
