import { type ComparableRows, comparableRows } from '../../judge/rows/cells.js'
import { isUndescribed } from '../../judge/rows/compare-rows.js'
import { findMostSimilarRow, PARTNERS_MAX } from '../../judge/rows/differing-cells.js'
import { diffRows, isSameRow } from '../../judge/rows/row-diff.js'
import { inferSentFormats } from '../../judge/rows/sent-formats.js'
import type { Column, Row, Rows } from '../../model/outcome.js'
import type { Profile } from '../../model/profile.js'
import { parseDuckType } from '../../types/duck-type.js'
import { classifyValueDifference } from '../../values/compare/value-difference.js'
import { formatDifferencePattern } from '../identity/difference-pattern.js'

/**
 * Returns both results as canonical text, with the subject's cells that have the given symptom
 * replaced by the reference's. All other differences remain.
 */
export function maskCells(
  reference: Rows,
  subject: Rows,
  { shows, types }: { readonly shows: string; readonly types: Profile['types'] },
): readonly [reference: Rows, subject: Rows] {
  const { columns } = reference
  const both = comparableRows(reference, inferSentFormats(subject, reference), types)
  const isKnown = (ours: Row, theirs: Row, at: number) =>
    describeCellSymptom(ours, theirs, columns[at], at) === shows
  const corrected = correctRows(both, { isKnown, columns })
  const rows = both.subject.map((row) => corrected.get(row) ?? row)
  return [
    { ...reference, rows: both.reference },
    {
      ...subject,
      columns: columns.map((column, at) => adoptSubjectColumnName(column, subject.columns[at])),
      rows,
    },
  ]
}

/**
 * Returns the reference's column with the subject's name, except for COPY, whose result has no
 * column names.
 */
function adoptSubjectColumnName(column: Column, told: Column | undefined): Column {
  return told && !isUndescribed(told) ? { ...column, name: told.name } : column
}

interface Known {
  readonly isKnown: (ours: Row, theirs: Row, at: number) => boolean
  readonly columns: readonly Column[]
}

/** Maps each differing subject row to a copy with the masked cells corrected. */
function correctRows(both: ComparableRows, known: Known): ReadonlyMap<Row, Row> {
  // Exclude rows that match at their position. Otherwise, with duplicate rows, masking could put
  // them in the wrong order.
  const isWrong = (_: Row, at: number) => !isSameRow(both.reference[at] ?? [], both.subject[at])
  const diff = diffRows(both.reference.filter(isWrong), both.subject.filter(isWrong), false)
  if (diff.kind !== 'content') return new Map()
  const left = new Set(diff.onlySubject)
  const corrected = new Map<Row, Row>()
  for (const [index, ours] of diff.onlyReference.entries()) {
    const partner = findMatchingRow(ours, diff.onlySubject[index], { ...known, left })
    if (!partner) continue
    left.delete(partner)
    corrected.set(
      partner,
      partner.map((cell, at) => (known.isKnown(ours, partner, at) ? (ours[at] ?? null) : cell)),
    )
  }
  return corrected
}

/**
 * Finds the subject row that corresponds to a reference row: one that differs only by the masked
 * symptom, or else the most similar. Copying cells into the wrong row would report a wrong value
 * that the server never sent.
 */
function findMatchingRow(
  ours: Row,
  beside: Row | undefined,
  { left, isKnown, columns }: Known & { readonly left: ReadonlySet<Row> },
): Row | undefined {
  const isAllKnown = (theirs: Row) =>
    ours.every((cell, at) => cell === (theirs[at] ?? null) || isKnown(ours, theirs, at))
  const free = beside && left.has(beside) ? beside : undefined
  if (free && isAllKnown(free)) return free
  const others = [...left].slice(0, PARTNERS_MAX)
  return (
    others.find(isAllKnown) ?? findMostSimilarRow(ours, free ? [free, ...others] : others, columns)
  )
}

function describeCellSymptom(
  ours: Row,
  theirs: Row,
  column: Column | undefined,
  at: number,
): string {
  const [left, right] = [ours[at] ?? null, theirs[at] ?? null]
  if (left === right || column?.type.kind !== 'duckdb') return ''
  return formatDifferencePattern(
    classifyValueDifference(left, right, parseDuckType(column.type.name)),
  )
}
