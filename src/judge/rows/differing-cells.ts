import type { Outcome, Row, Rows } from '../../model/outcome.js'
import type { Profile } from '../../model/profile.js'
import { isMarked } from '../../values/postgres/column-reader.js'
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
  const [row, partner] = firstPair(diff)
  return row.length > 0 && partner.length > 0 ? cellsOf(reference, row, partner) : []
}

/** The first row that only the reference has, and the subject's most similar one. A missing row is empty. */
export function firstPair({
  onlyReference: [row = []],
  onlySubject,
}: RowDiff & { readonly kind: 'content' }): readonly [Row, Row] {
  return [row, mostAlike(row, onlySubject.slice(0, PARTNERS_MAX)) ?? []]
}

/** A cell that could not be read may stand for any value, so it counts more than one with another value. */
export function mostAlike(row: Row, others: readonly Row[]): Row | undefined {
  const likeness = (other: Row) =>
    other.reduce((sum, cell, at) => sum + (cell === row[at] ? 2 : Number(isMarked(cell))), 0)
  let best: { readonly other: Row; readonly count: number } | undefined
  for (const other of others) {
    const count = likeness(other)
    if (!best || count > best.count) best = { other, count }
  }
  return best?.other
}

function cellsOf({ columns }: Rows, row: Row, partner: Row) {
  return columns.flatMap((column, at) => {
    const [reference, subject] = [row[at] ?? null, partner[at] ?? null]
    return reference === subject ? [] : [{ column, reference, subject }]
  })
}
